import { cannotTellGateFindings } from '@/lib/cluster/rollout/gate-findings';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted } from '@/lib/core/text';
import { hasMajority } from '@/lib/core/topology/majority';
import { nodesOn } from '@/lib/core/topology/nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { compatibilityOf, isSameRelease, ratedPart } from './compatibility';
import type { UpgradeFacts } from './facts';
import { ask } from './question';

/** Facts that only a rolling upgrade needs. */
export interface RollingFacts {
  /** Per host: controllers, data nodes, and chunks with no replica elsewhere. `lone` is absent if the leader could not be queried. */
  hosts: {
    host: string;
    controllers: number;
    dataNodes: number;
    lone?: { count: number; examples: string[] };
  }[];
  /** The number of replicas for a new chunk; absent if the leader could not be queried. */
  replicationFactor?: number;
  /** Why the query to the leader failed. */
  failure?: string;
}

/** Confirming this allows stopping a host that holds the only replica of some data. */
const lastReplicaQuestion = ask(
  'UPGRADE-ASK-LONE',
  'I accept that data stored on only one host is unavailable while that host is being upgraded.',
  '仅存于单台主机的数据，在该主机升级期间允许读写失败。',
);

function group({ hosts }: RollingFacts): Finding[] {
  const all = hosts.reduce((sum, { controllers }) => sum + controllers, 0);
  const remedy = { en: 'Upgrade the whole cluster at once.', zh: '请改用整集群升级。' };
  if (all < 3)
    return [
      finding.error('V-UPG-02', {
        en: `A rolling upgrade needs at least 3 controllers, but this cluster has ${all}`,
        zh: `滚动升级至少需要 3 个控制节点，该集群只有 ${all} 个`,
        remedy,
      }),
    ];
  return hosts
    .filter(({ controllers }) => !hasMajority(all - controllers, all))
    .map(({ host, controllers }) =>
      finding.error('V-UPG-02', {
        en: `${host} runs ${controllers} of the ${all} controllers. More than half of the controllers must keep running, so a rolling upgrade cannot stop the nodes on this host`,
        zh: `${all} 个控制节点中有 ${controllers} 个在 ${host} 上。集群须有超过半数的控制节点保持运行，因此滚动升级无法停止该主机上的节点`,
        host,
        remedy,
      }),
    );
}

function level({ from, to }: Record<'from' | 'to', { version: string }>): Finding[] {
  const compatibility = compatibilityOf(from.version, to.version);
  const { level: found, isComplete, sources } = compatibility;
  const part = ratedPart(compatibility);
  const seen = sources.join('\n');
  if (found !== null && found < 4)
    return [
      finding.error('V-UPG-02', {
        en: `Nodes on versions ${from.version} and ${to.version} cannot run in the same cluster. According to DolphinDB’s release notes, the compatibility level of ${part.en} is ${found}. A rolling upgrade needs level 4 or 5`,
        zh: `${from.version} 与 ${to.version} 的节点不能在同一集群中运行。${part.zh}的兼容性等级为 ${found}，而滚动升级要求等级 4 或 5`,
        seen,
        remedy: { en: 'Upgrade the whole cluster at once.', zh: '请改用整集群升级。' },
      }),
    ];
  if (isComplete) return [];
  if (isSameRelease(from.version, to.version))
    return [
      ask(
        'UPGRADE-ASK-LEVEL',
        `${from.version} and ${to.version} run together for a while. DolphinDB publishes no compatibility level for patches.`,
        `${from.version} 与 ${to.version} 的节点会同时运行一段时间。DolphinDB 未公布补丁版本的兼容性等级。`,
        { routine: true },
      ),
    ];
  return [
    finding.warning('V-UPG-02', {
      en: 'A rolling upgrade runs both versions together for a while. This is safe only if DolphinDB’s release notes give compatibility level 4 or 5',
      zh: '滚动升级期间两个版本的节点会同时工作，仅兼容性等级 4 和 5 允许这样做',
      seen,
      why: {
        en: 'Check the compatibility level in DolphinDB’s release notes. If it is below 4, upgraded nodes may write data that nodes on the old version cannot read. This can damage the cluster’s metadata.',
        zh: '请查阅 DolphinDB 版本说明中的兼容性等级。若低于 4，旧版本节点可能无法读取已升级节点写入的数据，进而损坏集群元数据。',
      },
    }),
    ask(
      'UPGRADE-ASK-LEVEL',
      `I have checked that the release notes give compatibility level 4 or 5 for every version from ${from.version} to ${to.version}.`,
      `版本说明中 ${from.version} 至 ${to.version} 的各版本兼容性等级均为 4 或 5。`,
    ),
  ];
}

function online({ nodes }: Pick<UpgradeFacts, 'nodes'>): Finding[] {
  const away = nodes.filter((node) => !node.online).map(({ alias }) => alias);
  if (away.length === 0) return [];
  return [
    finding.error('V-UPG-03', {
      en: `Offline nodes: ${away.join(', ')}. A rolling upgrade requires every node to be online`,
      zh: `离线节点：${away.join('、')}；滚动升级要求全部节点在线`,
      remedy: { en: 'Start the offline nodes first.', zh: '请先启动这些节点。' },
    }),
  ];
}

function factor({ hosts, replicationFactor, failure }: RollingFacts): Finding[] {
  if (failure)
    return [
      finding.warning('V-REP-06', {
        en: 'Could not check whether enough data nodes keep running for writes while a host is being upgraded',
        zh: '无法确认升级某台主机期间，剩余的数据节点是否足以支持写入',
        seen: failure,
      }),
    ];
  const all = hosts.reduce((sum, { dataNodes }) => sum + dataNodes, 0);
  const max = Math.max(0, ...hosts.map(({ dataNodes }) => dataNodes));
  if (replicationFactor === undefined || all === 0 || all - max >= replicationFactor) return [];
  return [
    finding.warning('V-REP-06', {
      en: `Writes can fail while a host is being upgraded. Each write needs ${counted(replicationFactor, 'replica')}, but only ${counted(all - max, 'data node')} will be running`,
      zh: `升级某台主机期间写入可能失败：写入需要 ${replicationFactor} 个副本，而届时仅剩 ${all - max} 个数据节点`,
    }),
  ];
}

/** Warns about data stored on only one host and asks for confirmation. */
export function lastReplicaChecks({ hosts, failure }: RollingFacts, unanswered = failure): Finding[] {
  const unknown = hosts.filter(({ dataNodes, lone: found }) => dataNodes > 0 && !found).length > 0;
  const bad = hosts.flatMap(({ host, lone }) => (lone && lone.count > 0 ? [{ host, ...lone }] : []));
  if (!unknown && bad.length === 0) return [];
  const findings = bad.map(({ host, count, examples }) =>
    finding.warning('V-UPG-03', {
      en: `${host} holds the only replica of ${counted(count, 'chunk')}. Clients cannot read or write that data while the host is being upgraded`,
      zh: `${count} 个 chunk 的唯一副本在 ${host} 上。升级该主机期间，客户端无法读写这些数据`,
      host,
      seen: examples.join('\n'),
    }),
  );
  const asked = finding.warning('V-UPG-03', {
    en: 'Could not check whether all data has a replica on another host',
    zh: '无法查询数据是否在其他主机上均有副本',
    ...(unanswered && { seen: unanswered }),
  });
  return [...findings, ...(unknown ? [asked] : []), lastReplicaQuestion];
}

/** Checks what a rolling upgrade needs: a controller majority, level 4 or 5, all nodes online, replicas on other hosts. Pure. */
export function rollingChecks(facts: UpgradeFacts, rolling: RollingFacts): Finding[] {
  return [
    ...group(rolling),
    ...online(facts),
    ...level(facts),
    ...cannotTellGateFindings(facts),
    ...lastReplicaChecks(rolling, facts.unanswered),
    ...factor(rolling),
  ];
}

/** The checks that need no scan of the chunks. */
export const rollingRules = { group, level, online, factor };

/** Counts the controllers and data nodes of each host. */
export function rollingHosts(spec: ClusterSpec): RollingFacts['hosts'] {
  return spec.hosts.map(({ address: host }) => {
    const count = (role: string) => nodesOn(spec, host).filter((node) => node.role === role).length;
    return { host, controllers: count('controller'), dataNodes: count('datanode') };
  });
}
