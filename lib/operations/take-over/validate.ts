import { posix as path } from 'node:path';
import { timeZoneFindings } from '@/lib/cluster/installations/launch/time-zones';
import { inPlaceNote } from '@/lib/cluster/installations/links';
import { GROUP_KEYS, type GroupKey, groupLines } from '@/lib/cluster/revisions/documents';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { specProblems } from '@/lib/core/topology/check';
import { isWorker } from '@/lib/core/topology/nodes';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { checkAccess } from './check-access';
import { checkFiles } from './check-files';
import {
  allMembers,
  type FoundCluster,
  groupTexts,
  type HostAt,
  type Member,
  type SeenHost,
  serverIn,
} from './clusters';
import { launcherNotices } from './launchers';
import { misfits, ownDirectory } from './paths';
import { groupByCause, type TakeOverFinding } from './repairs';
import { unlistedNodes } from './unlisted';
import { validateContainers } from './validate-containers';
import { validateStandalone } from './validate-standalone';
import { workerInstallation } from './worker-installation';

/** Context beyond the cluster's own hosts. */
export interface Surroundings {
  /** The scanned hosts. */
  hosts: readonly SeenHost[];
  /** The hosts that Deck could not scan. */
  silent?: readonly HostAt[];
  /** The other inventory hosts, by the addresses that nodes use. */
  others: readonly string[];
  /** Inventory hosts by the host names that the servers resolve to them. */
  named?: Record<string, HostAt>;
  /** The Raft group's configuration, once read from the leader. */
  group?: Record<GroupKey, string>;
  /** The version number, once the nodes have reported it. */
  version?: string;
}

/** Returns the scanned host that runs the cluster's nodes with this address, even if the inventory has a different address for it. */
export function hostAt(
  cluster: FoundCluster,
  hosts: readonly SeenHost[],
  address: string,
): SeenHost | undefined {
  const member = allMembers(cluster).find(({ site }) => site.host === address);
  return member?.host ?? hosts.find((host) => host.address === address);
}

/** Reports a host whose nodes Deck can only query. */
function watched(address: string, aliases: string[]): Finding {
  return finding.warning('TAKE-WATCHED', {
    en: `Deck cannot sign in to ${address}, so it will only monitor ${aliases.join(', ')}. Operations that need this host will be blocked.`,
    zh: `Deck 无法登录 ${address}，仅能监控 ${aliases.join('、')}，需要该主机的操作均无法执行。`,
    accept: 'read',
    host: address,
    remedy: {
      en: 'To let Deck manage the nodes on this host, give the host a working SSH credential and scan again.',
      zh: '如需完整管理，请为该主机配置可用的凭据后重新扫描。',
    },
  });
}

function missingHosts(
  cluster: FoundCluster,
  { hosts, others, silent = [], named = {} }: Surroundings,
): TakeOverFinding[] {
  const missing = cluster.spec.hosts.filter(
    ({ address }) => !hostAt(cluster, hosts, address) && !Object.hasOwn(named, address),
  );
  return missing.map(({ address }): TakeOverFinding => {
    const aliases = cluster.spec.nodes.filter(({ host }) => host === address).map(({ alias }) => alias);
    if (silent.some((host) => host.address === address)) return watched(address, aliases);
    const about = { host: address, seen: `${address}: ${aliases.join(', ')}` };
    if (others.includes(address)) {
      const message = {
        en: 'Some of the cluster’s nodes are on hosts that you have not selected.',
        zh: '集群有节点位于未选择的主机上。',
      };
      return { ...finding.error('TAKE-HOST', { ...message, ...about }), select: [address] };
    }
    return finding.error('TAKE-HOST', {
      en: 'The cluster has nodes on hosts that are not on the Hosts page.',
      zh: '集群有节点位于主机列表之外的主机上。',
      ...about,
      remedy: {
        en: 'Click “Add hosts” above to add the missing hosts. For each host, enter an address that Deck can reach. Then scan again.',
        zh: '请通过上方的“添加主机”，以 Deck 可访问的地址添加这些主机，然后重新扫描。',
        targets: ['POST /hosts'],
      },
    });
  });
}

/** Controllers and agents must run, because their processes show where they are installed. Data and compute nodes may be down. */
function absent(cluster: FoundCluster, host: SeenHost, node: NodeSpec): Finding[] {
  const subject = { host: node.host, alias: node.alias, seen: `${host.name}: ${node.alias}` };
  if (isWorker(node)) {
    if (workerInstallation(cluster, host, node)) return [];
    const message = {
      en: 'Some data or compute nodes are not running.',
      zh: '部分数据节点或计算节点未在运行。',
    };
    return [finding.info('TAKE-NODE-DOWN', { ...message, ...subject })];
  }
  if (allMembers(cluster).some(({ site, host: on }) => on === host && site.alias === node.alias)) return [];
  const message = {
    en: 'Some controllers or agents are not running, or Deck cannot read their configuration.',
    zh: '部分控制节点或代理节点未在运行，或 Deck 无法读取其配置文件。',
  };
  const remedy = {
    en: 'Deck can find a node’s installation directory only while the node is running. Start the stopped controllers and agents the way you normally do, then scan again. If they are already running, see “Hosts and other processes” below.',
    zh: 'Deck 只能在节点运行时确定其安装目录。请按平时的方式启动已停止的控制节点和代理节点，然后重新扫描。若节点已在运行，请查看下方的“主机与其他进程”。',
  };
  return [finding.error('TAKE-DOWN', { ...message, ...subject, remedy })];
}

/**
 * The project's directory is mounted at a fixed path. If it was started from a copy elsewhere, Deck would write
 * files that no node reads.
 */
function wrongProject({ host, at, started, site }: Member): Finding[] {
  const project = host.services[started.pid]?.project;
  if (!at.containerized || at.apart || project === at.programs || project === path.dirname(at.programs))
    return [];
  const message = {
    en: `The container of ${site.alias} was started from a Docker Compose project in ${project ?? 'an unknown location'}, but Deck needs that project’s files to be in the host directory ${at.programs}.`,
    zh: `${site.alias} 的容器挂载的文件位于 ${project ?? '未知位置'}，但 Deck 要求这些文件位于主机目录 ${at.programs}。`,
  };
  const remedy = {
    en: `If you started a copy of the project in ${at.programs}, use the original instead, and scan again. If the nodes keep their data in the copy, deploy a new cluster, and transfer the tables with DolphinDB’s backup and restore functions.`,
    zh: `若启动的是 ${at.programs} 中项目的副本，请改用原项目，然后重新扫描。若节点的数据存放在副本中，请部署新集群，再用 DolphinDB 的备份和恢复函数迁移库表。`,
  };
  return [finding.error('TAKE-PROJECT', { ...message, host: site.host, alias: site.alias, remedy })];
}

/** Reports copies on hosts that differ from the Raft group's version, or from the majority of copies. */
function differences(cluster: FoundCluster, { group }: Surroundings): Finding[] {
  const controllers = allMembers(cluster).filter(({ started }) => started.role === 'controller');
  const holds = new Map(cluster.documents.map(({ key, text }) => [key, text]));
  return controllers.flatMap(({ host, started, site }) =>
    GROUP_KEYS.flatMap((key): Finding[] => {
      const lines = (text: string | undefined) => groupLines(key, text ?? '').join('\n');
      const own = groupTexts(host, started)[key];
      // An unreadable copy is reported separately.
      if (own === undefined && (key === 'cluster.cfg' ? started.clusterConfig : started.nodesFile)) return [];
      if (lines(own) === lines(group?.[key] ?? holds.get(key))) return [];
      const message = group
        ? {
            en: `The cluster’s running configuration differs from the file ${key} on controller ${site.alias}. Deck will use the running configuration and ignore the file.`,
            zh: `控制节点 ${site.alias} 上的 ${key} 与集群正在使用的配置不一致。Deck 将以正在使用的配置为准，忽略该文件。`,
          }
        : {
            en: `The config file ${key} on controller ${site.alias} differs from the same file on the other controllers.`,
            zh: `${site.alias} 的 ${key} 与其他控制节点不一致。`,
          };
      const file = key === 'cluster.cfg' ? started.clusterConfig : started.nodesFile;
      return [
        finding.warning('TAKE-DIFFERS', {
          ...message,
          host: site.host,
          alias: site.alias,
          ...(file && { file }),
        }),
      ];
    }),
  );
}

function unusable({ spec }: FoundCluster): Finding[] {
  return specProblems(spec).map(({ path, text }) =>
    finding.error('TAKE-SPEC', {
      en: `Deck cannot manage this cluster’s config files: ${text.en}`,
      zh: `Deck 无法管理该集群的配置文件：${text.zh}`,
      seen: path,
    }),
  );
}

/** Returns the inconsistencies in a discovered cluster. Errors block the take-over. Pure. */
export function validateFound(cluster: FoundCluster, around: Surroundings): TakeOverFinding[] {
  const members = allMembers(cluster);
  const server = serverIn(cluster);
  const nodes = cluster.spec.nodes.flatMap((node) => {
    const host = hostAt(cluster, around.hosts, node.host);
    return host ? absent(cluster, host, node) : [];
  });
  return groupByCause([
    ...checkFiles(cluster),
    ...unusable(cluster),
    ...unlistedNodes(cluster),
    ...missingHosts(cluster, around),
    ...nodes,
    ...checkAccess(cluster, around.named),
    ...members.flatMap(wrongProject),
    ...members.flatMap(launcherNotices),
    ...cluster.installations.flatMap(misfits),
    ...differences(cluster, around),
    ...validateContainers(cluster),
    ...(server ? validateStandalone(server, around.version) : []),
    ...timeZoneFindings(
      members.map(({ host, site, started }) => ({ alias: site.alias, offset: host.offsets?.[started.pid] })),
    ),
    ...inPlaceNote(
      'TAKE-IN-PLACE',
      cluster.installations.map(({ host: { name, links = [] }, at }) => ({
        host: name,
        dir: ownDirectory(at),
        links,
      })),
    ),
  ]);
}
