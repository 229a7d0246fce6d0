// What the review of a corrected deployment finds and asks.
import 'server-only';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { namesOf } from '@/lib/core/topology/nodes';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { notWritable } from '@/lib/operations/destroy/findings';
import { inspectHosts } from '@/lib/operations/destroy/inspect';
import type { ListedPath } from '@/lib/operations/destroy/listed';
import { asideIn } from '@/lib/operations/destroy/on-host';
import { closedDirectories } from '@/lib/operations/destroy/set-aside';
import { ownSites, survey } from '@/lib/operations/destroy/survey';
import { unitsOf } from '@/lib/operations/destroy/units';
import type { ClearedHost, Clearing } from './clear';
import {
  type Attempts,
  attemptsOf,
  type HostSites,
  leftOnHosts,
  sitesOfAttempts,
  startedNodes,
} from './record';
import { tablesIn } from './tables';

export interface EarlierAttempts extends Pick<Clearing, 'hosts' | 'asideId'> {
  /** What the run moves away. */
  paths: ListedPath[];
  findings: Finding[];
}

function afresh(hosts: (ClearedHost & { roots: string[] })[], asideId: string): Finding {
  const seen = hosts.flatMap(({ address, roots }) =>
    roots.map((root) => `${address}:${asideIn(root, asideId)}`),
  );
  const remedy = {
    en: 'Nothing is deleted. You can delete the listed directories when you no longer need them.',
    zh: 'Deck 不会删除任何文件。不再需要时，可自行删除所列目录。',
  };
  if (!hosts.some(({ hasStarted }) => hasStarted))
    return finding.info('DEPLOY-AFRESH', {
      en: 'An earlier attempt installed files that this deployment does not use. Deck sets them aside first.',
      zh: '此前的部署安装了本次不再使用的文件，Deck 会先将其移开。',
      seen: seen.join('\n'),
      remedy,
    });
  return finding.warning('DEPLOY-AFRESH', {
    en: 'This deployment differs from the earlier attempt. Deck stops that attempt’s nodes, sets its files aside and starts afresh.',
    zh: '本次部署与此前的部署不同。Deck 将停止此前的节点，移开其文件，然后重新部署。',
    accept: 'read',
    routine: true,
    seen: seen.join('\n'),
    remedy,
  });
}

const holdsTables = (tables: string[]): Finding =>
  finding.warning('DEPLOY-HAS-TABLES', {
    en: 'The earlier attempt’s nodes may hold your tables. The new cluster starts without them. Deck keeps their files, but cannot load them into it.',
    zh: '此前部署的节点中可能有您的库表。新集群中不会有这些库表；Deck 会保留其文件，但无法将其载入新集群。',
    accept: 'read',
    covers: tables,
    seen: tables.join('\n'),
    remedy: {
      en: 'To keep the tables, finish the deployment with its earlier settings, and change the running cluster afterwards. Otherwise, export the rows that you need first. Only an administrator can start this deployment.',
      zh: '如需保留这些库表，请按此前的设置完成部署，再变更运行中的集群；否则请先导出所需的数据。此次部署须由管理员发起。',
    },
  });

function leftBehind({ address, sites }: HostSites, started: NodeArgs[]): Finding {
  const dirs = sites.map(({ dir }) => dir).join(', ');
  const remedy = {
    en: 'If the host can be reached again soon, wait for it. Otherwise, Deck stops nodes with the default password when the host is back. Stop any others yourself.',
    zh: '若该主机很快可以恢复，请等待其恢复；否则，Deck 会在主机恢复后停止仍使用默认密码的节点，其他节点请自行停止。',
  };
  if (started.length === 0)
    return finding.warning('DEPLOY-HOST-LEFT', {
      en: `Deck cannot reach ${address}, so the earlier attempt’s files stay in ${dirs}. It started no node there.`,
      zh: `Deck 无法连接 ${address}，此前部署的文件将留在 ${dirs}。该主机上未启动过节点。`,
      host: address,
      remedy: { en: 'Delete the directory when the host is back.', zh: '主机恢复后，请删除该目录。' },
    });
  return finding.warning('DEPLOY-HOST-LEFT', {
    en: `Deck cannot reach ${address}, so it cannot stop ${namesOf(started)} of the earlier attempt. If they still run, they may accept the default password, hold tables or disturb the new cluster.`,
    zh: `Deck 无法连接 ${address}，因此无法停止此前部署的 ${namesOf(started, 'zh')}。若这些节点仍在运行，可能仍接受默认密码、存有库表或干扰新集群。`,
    host: address,
    seen: dirs,
    accept: 'read',
    remedy,
  });
}

/** Inspects what earlier attempts have left. A host that the draft no longer has need not respond. */
export async function inspectAttempts(
  cluster: ResolvedCluster,
  attempts: Attempts,
): Promise<EarlierAttempts> {
  const all = sitesOfAttempts(leftOnHosts(attempts));
  const startedOn = ({ hostId }: HostSites): NodeArgs[] =>
    startedNodes(leftOnHosts(attempts)).filter((node) => node.hostId === hostId);
  // The user has accepted the loss of a host that an earlier fresh start could not reach.
  const left = (host: HostSites): Finding[] =>
    sitesOfAttempts(attempts.current).some(({ hostId }) => hostId === host.hostId)
      ? [leftBehind(host, startedOn(host))]
      : [];
  const found = await inspectHosts<HostSites, ClearedHost & { roots: string[] }>(
    { clusterId: cluster.id },
    all,
    left,
    async (ctx, host) => {
      const { hostId, address } = host;
      const sites = await ownSites(ctx, host.sites);
      const hasStarted = sites.length > 0 && startedOn(host).length > 0;
      const { items } = sites.length > 0 ? await survey(ctx, hostId, sites) : { items: [] };
      const closed = await closedDirectories(ctx, sites, items);
      const units = await unitsOf(ctx, sites);
      const tables = hasStarted ? await tablesIn(ctx, sites) : [];
      const roots = [...new Set(items.flatMap(({ root }) => root ?? []))].sort();
      return {
        hosts: [{ hostId, address, sites, units, hasStarted, tables, roots }],
        paths: items.flatMap(({ path, root }) => (root ? { host: address, path, bytes: null } : [])),
        findings: closed.length > 0 ? [notWritable(address, closed)] : [],
      };
    },
  );
  const findings = found.findings.flatMap((each): Finding[] => {
    const host = all.find(({ address }) => address === each.host);
    if (!host || each.rule !== 'DESTROY-HOST-SILENT') return [each];
    if (!cluster.hosts.some(({ id }) => id === host.hostId)) return left(host);
    const remedy = {
      en: 'Bring the host back, or choose another host for the cluster.',
      zh: '请恢复该主机，或为集群改选其他主机。',
    };
    return [{ ...each, remedy }];
  });
  const { hosts, paths } = found;
  const asideId = `${cluster.id}-attempt-${attempts.freshStarts + 1}`;
  const tables = [...new Set(hosts.flatMap((host) => host.tables))].sort();
  return {
    hosts,
    paths,
    asideId,
    findings: [
      ...findings,
      ...(paths.length > 0 ? [afresh(hosts, asideId)] : []),
      ...(tables.length > 0 ? [holdsTables(tables)] : []),
    ],
  };
}

/** Returns the ports of the nodes that earlier attempts have left running on a host. The host's own check reports any failure. */
export async function portsOfAttempts(clusterId: string, hostId: string): Promise<number[]> {
  const started = leftOnHosts(await attemptsOf(clusterId)).filter(({ starts }) => starts > 0);
  const host = sitesOfAttempts(started).find((each) => each.hostId === hostId);
  if (!host) return [];
  const running = await withHost(hostId, async (conn) => {
    const ctx = inspectionContext(clusterId, conn);
    return runningNodes(ctx, await ownSites(ctx, host.sites));
  }).catch(() => []);
  return running.map(({ node }) => node.port);
}
