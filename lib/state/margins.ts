// A margin is the fewest hosts whose failure ends something. It is 0 if that has already ended.
import { majorityOf } from '@/lib/core/topology/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { ClusterState } from './types';

type Zone = ClusterState['placements'][number];

/** The host of each node that counts, by alias. */
export type Counted = ReadonlyMap<string, string>;

/** `members` has the host of each member. */
function hostsToLose(members: string[], count: number): number {
  const sizes = new Map<string, number>();
  for (const host of members) sizes.set(host, (sizes.get(host) ?? 0) + 1);
  let left = count;
  let hosts = 0;
  for (const size of [...sizes.values()].sort((a, b) => b - a)) {
    if (left <= 0) break;
    left -= size;
    hosts += 1;
  }
  return hosts;
}

const hostsOf = (nodes: { alias: string }[], counted: Counted): string[] =>
  nodes.flatMap(({ alias }) => counted.get(alias) ?? []);

const marginAbove = (members: string[], needed: number): number =>
  hostsToLose(members, members.length - needed + 1);

/** One zone is enough. If zones share a host, the result errs on the low side. */
function acrossZones(placements: Zone[], marginOf: (zone: Zone) => number): number {
  const margins = placements.map(marginOf);
  const hosts = placements.flatMap(({ groups }) => [...new Set(groups.flat().map(({ host }) => host))]);
  if (new Set(hosts).size < hosts.length) return Math.max(...margins);
  return margins.reduce((sum, margin) => sum + margin, 0);
}

export function majorityMargin({ nodes }: ClusterState, counted: Counted): number {
  const controllers = nodes.filter(holdsMetadata);
  return marginAbove(hostsOf(controllers, counted), majorityOf(controllers.length));
}

/** Any write needs as many data nodes as the replication factor. With `apart`, a host counts once. */
export function factorMargin(
  { placements, unlistedHosts }: ClusterState,
  counted: Counted,
  apart: boolean,
): number {
  return acrossZones(placements, ({ copies, factor = copies, groups }) => {
    const hosts = hostsOf(groups.flat(), counted);
    // Hosts outside Deck's layout may have the missing data nodes.
    return marginAbove(apart ? [...new Set(hosts)] : hosts, unlistedHosts?.length ? copies : factor);
  });
}

/** Until some chunk has no replica. Without known replicas, a chunk may be wherever the placements permit. */
export function replicaMargin({ placements, replicas }: ClusterState, counted: Counted): number {
  if (replicas?.length)
    return replicas
      .map(({ holders }) => new Set(holders.flatMap((alias) => counted.get(alias) ?? [])).size)
      .reduce((least, hosts) => Math.min(least, hosts));
  const permitted = acrossZones(placements, ({ copies, groups }) => {
    const whole = groups.filter((group) => group.every(({ alias }) => counted.has(alias)));
    const hosts = whole.flatMap(([first]) => first?.host ?? []);
    return hostsToLose(hosts, copies - (groups.length - whole.length));
  });
  // A cluster without chunks has lost none.
  return replicas ? Math.max(permitted, 1) : permitted;
}
