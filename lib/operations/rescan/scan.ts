import 'server-only';
import { consoleAccount, unconfirmed } from '@/lib/cluster/records/console-account';
import { storedOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { withFoundCluster } from '@/lib/cluster/records/session-policies';
import type { ConfigDocument } from '@/lib/core/config/document';
import { isAppError } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { isLaunched } from '@/lib/core/topology/roles';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { withNodeAddresses } from '@/lib/inventory/hosts/node-ports';
import { db } from '@/lib/platform/db/client';
import { checkAccess } from '../take-over/check-access';
import { allMembers, type FoundCluster, withGroup } from '../take-over/clusters';
import { discoverClusters, type Seen } from '../take-over/discover';
import { askFound, mixedVersions, unansweredVersions, versionIn } from '../take-over/query-cluster';
import type { TakeOverFinding } from '../take-over/repairs';
import { validateFound } from '../take-over/validate';
import { newAddresses, requireFree } from './addresses';
import { isMarked, recognise, unproven } from './recognise';

export interface Scan {
  findings: Finding[];
  /** Absent if a finding blocks the scan. */
  result?: { found: FoundCluster; version: string; variant: string };
}

const REMEDIES: Record<string, Finding['remedy']> = {
  'TAKE-HOST': {
    en: 'Add these hosts on the Hosts page, with the address that the nodes use. If an address is outdated, correct it in the cluster’s node list. Then scan again.',
    zh: '请在“主机”页以节点使用的地址添加这些主机。若地址已过时，请在集群的节点列表中更正。然后重新扫描。',
    targets: ['page hosts'],
  },
  'TAKE-DOWN': {
    en: 'Start them on their hosts, then scan again.',
    zh: '请在主机上启动这些节点，然后重新扫描。',
  },
};

/** The take-over's questions were answered then, and its page's controls are not here. */
const blockersIn = (findings: TakeOverFinding[]): Finding[] =>
  findings
    .filter(forbids)
    .map(({ repair: _, select: __, ...each }) => ({ ...each, remedy: REMEDIES[each.rule] ?? each.remedy }));

function withWatched(cluster: ResolvedCluster, found: FoundCluster, { silent }: Seen): FoundCluster {
  const watched = silent.flatMap((host) =>
    cluster.installations
      .filter(({ hostId }) => hostId === host.id)
      .map((at) => ({ host, stored: storedOf(at) })),
  );
  return { ...found, watched };
}

/** A node list on disk may be outdated, or name any address. Only identified nodes are contacted. */
function identified(cluster: ResolvedCluster, found: FoundCluster): FoundCluster {
  const nodes = [
    ...allMembers(found).map(({ site: { host, port, alias }, started: { role } }) => ({
      ...found.spec.nodes.find((node) => node.alias === alias),
      host,
      port,
      alias,
      role,
    })),
    ...cluster.spec.nodes.filter(
      (node) => isLaunched(node) && found.watched?.some(({ host }) => host.address === node.host),
    ),
  ];
  const hosts = [...new Set(nodes.map(({ host }) => host))].map((address) => ({ name: address, address }));
  return { ...found, spec: { ...found.spec, hosts, nodes } };
}

/** Finds a stored cluster on its hosts over SSH, and signs in to it only once it is identified. Read-only. */
export async function scanAgain(
  cluster: ResolvedCluster,
  stored: ConfigDocument[],
  hostIds: string[] = cluster.hosts.map(({ id }) => id),
  mayLeaveOut = true,
): Promise<Scan> {
  const first = await discoverClusters(hostIds);
  const lost = first.silent.filter(
    ({ id }) => !cluster.installations.some((at) => at.hostId === id && at.watchedOnly),
  );
  const silence = first.findings.filter(({ rule }) => rule === 'TAKE-SILENT');
  if (lost.length > 0) {
    const blockers = blockersIn(silence.filter(({ host }) => lost.some(({ name }) => name === host)));
    const rest = hostIds.filter((id) => !lost.some((host) => host.id === id));
    if (!mayLeaveOut || rest.length === 0) return { findings: blockers };
    // They may have been replaced. If the cluster still lists one, the scan comes back to it.
    const without = await scanAgain(cluster, stored, rest, false).catch((error: unknown): Scan => {
      if (!isAppError(error)) throw error;
      return { findings: [] };
    });
    const unknown = without.findings.filter(({ rule }) => rule === 'TAKE-HOST');
    return without.result ? without : { findings: [...unknown, ...blockers] };
  }

  const rows = await db().host.findMany({ orderBy: { name: 'asc' } });
  const moved = await newAddresses(recognise(cluster, first), rows, stored);
  requireFree(cluster, moved, rows, first);
  const seen = moved.size > 0 ? await discoverClusters(hostIds, moved) : first;
  const onDisk = withWatched(cluster, recognise(cluster, seen), seen);
  const barred = blockersIn(checkAccess(onDisk));
  if (barred.length > 0) return { findings: barred };

  const asked = identified(cluster, onDisk);
  const account = await db().cluster.findUniqueOrThrow({ where: { id: cluster.id } });
  if (moved.size + unconfirmed(account, asked.spec.nodes).length > 0 && !isMarked(cluster, onDisk))
    throw unproven(cluster, onDisk);
  const login = await consoleAccount(cluster.id, []);
  const told = await withNodeAddresses(moved, () =>
    withFoundCluster(asked.spec, () => askFound(asked, login)),
  );
  const found = told.group ? withGroup(onDisk, told.group) : onDisk;

  const unscanned = found.spec.hosts.filter(
    ({ address }) => !asked.spec.hosts.some((host) => host.address === address),
  );
  const more = rows
    .map(forNodes)
    .filter(({ id, address }) => !hostIds.includes(id) && unscanned.some((host) => host.address === address));
  if (more.length > 0)
    return scanAgain(cluster, stored, [...hostIds, ...more.map(({ id }) => id)], mayLeaveOut);

  const [version = ''] = told.versions.values();
  const findings = blockersIn([
    ...validateFound(found, { ...seen, group: told.group }),
    ...mixedVersions(told),
    ...unansweredVersions(found, told),
  ]);
  if (findings.length > 0) return { findings };
  const stillWatched = blockersIn(silence).map((each): Finding => ({ ...each, severity: 'info' }));
  return { findings: stillWatched, result: { found, ...versionIn(version) } };
}
