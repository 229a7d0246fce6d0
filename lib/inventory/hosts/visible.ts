import 'server-only';
import { type Access, can, visibleClusters } from '@/lib/core/access/access';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { serversOf } from './claims';
import { forNodes } from './node-address';
import type { HostRow } from './schemas';

/** Returns a Prisma filter for the hosts that a user sees: all, or those of their clusters. */
export function visibleHosts(access: Access): Prisma.HostWhereInput {
  const clusterId = visibleClusters(access);
  return clusterId ? { clusters: { some: { clusterId } } } : {};
}

/** The finding that lists every DolphinDB process on a host. */
const OTHER_PROCESSES = 'H-PRC-02';

/** Returns a visible host without its credential and jump host, and without anything of the hidden clusters on it. */
export function shownHost(host: HostRow, access: Access): HostRow {
  if (access.deck) return host;
  const { via: _via, facts, ...rest } = host;
  const clusters = host.clusters.filter(({ id }) => can(access, 'viewer', id));
  const isShared = clusters.length < host.clusters.length;
  return {
    ...rest,
    clusters,
    viaId: null,
    credential: '',
    credentialId: '',
    ...(facts && { facts: isShared ? { ...facts, dolphindb: [], listening: [] } : facts }),
    findings: host.findings.filter(({ rule }) => !isShared || rule !== OTHER_PROCESSES),
  };
}

const readHosts = () =>
  db().host.findMany({
    include: { clusters: { select: { clusterId: true, nodeAddress: true } } },
    orderBy: { name: 'asc' },
  });
type Stored = Awaited<ReturnType<typeof readHosts>>[number];

/** Returns a predicate for whether two inventory entries are the same machine. When in doubt, it returns true. */
function sameMachine(hosts: Stored[]): (a: Stored, b: Stored) => boolean {
  const bySsh = serversOf(hosts);
  const byNodes = serversOf(hosts.map(forNodes));
  const sshName = (host: Stored) => bySsh[host.address.toLowerCase()];
  const nodeName = (host: Stored) => byNodes[forNodes(host).address.toLowerCase()];
  return (a, b) =>
    sshName(a) === sshName(b) ||
    nodeName(a) === nodeName(b) ||
    // Clones share a host key. Only the facts of a check tell them apart.
    (a.hostKey !== null && a.hostKey === b.hostKey && !(a.facts && b.facts));
}

/** Returns a host and the jump hosts that lead to it. */
function routeTo(host: Stored, hosts: Stored[]): Stored[] {
  const route = new Set([host]);
  for (const { viaId } of route) for (const each of hosts) if (each.id === viaId) route.add(each);
  return [...route];
}

/** Returns the ids of all clusters on the machines of a cluster and of some more hosts. */
export async function neighboursOf(clusterId: string, hostIds: string[]): Promise<string[]> {
  const hosts = await readHosts();
  const same = sameMachine(hosts);
  const own = hosts.filter(
    ({ id, clusters }) => hostIds.includes(id) || clusters.some((each) => each.clusterId === clusterId),
  );
  const shared = hosts.filter((host) => own.some((each) => same(host, each)));
  return [...new Set(shared.flatMap(({ clusters }) => clusters.map((each) => each.clusterId)))];
}

export interface UsableHost {
  id: string;
  name: string;
  /** The address in config files. */
  address: string;
}

/**
 * Returns the hosts that a user may choose for a cluster, by name. Users below Deck-wide operator get the cluster's
 * own hosts. The cluster's operators also get hosts that are unrelated to any cluster they cannot operate.
 */
export async function usableHosts(access: Access, clusterId: string): Promise<UsableHost[]> {
  if (!can(access, 'viewer', clusterId)) return [];
  const hosts = await readHosts();
  const shown = (host: Stored): UsableHost => {
    const own = host.clusters.find((each) => each.clusterId === clusterId);
    return { id: host.id, name: host.name, address: own?.nodeAddress ?? forNodes(host).address };
  };
  if (can(access, 'operator')) return hosts.map(shown);
  const isOwn = (host: Stored) => host.clusters.some((each) => each.clusterId === clusterId);
  if (!can(access, 'operator', clusterId))
    return hosts.filter((host) => access.deck || isOwn(host)).map(shown);
  const same = sameMachine(hosts);
  const foreign = hosts.filter(({ clusters }) =>
    clusters.some((each) => !can(access, 'operator', each.clusterId)),
  );
  const withJumpHosts = foreign.flatMap((host) => routeTo(host, hosts));
  const isFree = (host: Stored) =>
    !withJumpHosts.some((other) => same(host, other)) &&
    !routeTo(host, hosts).some((hop) => foreign.some((other) => same(hop, other)));
  return hosts.filter((host) => isOwn(host) || isFree(host)).map(shown);
}
