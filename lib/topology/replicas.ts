import { z } from 'zod';
import { nodesOf } from './nodes';
import type { ClusterSpec } from './spec';

const Holder = z.object({ alias: z.string(), host: z.string(), zone: z.string().optional() });
type Holder = z.infer<typeof Holder>;

/** Where replicas belong: every chunk in `copies` of the groups. The data nodes of a group fail together, so two replicas there count as one. */
export const Placement = z.object({ copies: z.number().int(), groups: z.array(z.array(Holder)) });
export type Placement = z.infer<typeof Placement>;

/** Gives where replicas belong among the data nodes of a spec, but for those of `without` (dfsReplicaReliabilityLevel in dolphindb-server-api.md). */
export function placementOf(spec: ClusterSpec, without: readonly string[] = []): Placement {
  const { dfsReplicationFactor, dfsReplicaReliabilityLevel: level } = spec.controllerSettings;
  const factor = Number(dfsReplicationFactor) || 2;
  const nodes = nodesOf(spec, 'datanode')
    .filter(({ alias }) => !without.includes(alias))
    .map(({ alias, host, zone }) => ({ alias, host, ...(zone && { zone }) }));
  const hosts = [...new Set(nodes.map(({ host }) => host))];
  const byHost = level === '1' || (level === '2' && hosts.length >= factor);
  const groups = byHost
    ? hosts.map((address) => nodes.filter(({ host }) => host === address))
    : nodes.map((node) => [node]);
  return { copies: Math.min(factor, groups.length), groups };
}

/**
 * Gives the data node that is to get one more replica of a chunk: in a group without one, if possible in another zone and on another host; undefined where only
 * `full` ones are left. The partition decides among equals, because its tables must lie together (dolphindb-operations.md 16).
 */
export function destinationOf(
  { path, holders }: { path: string; holders: readonly string[] },
  { groups }: Placement,
  full: readonly string[] = [],
): string | undefined {
  const holds = ({ alias }: Holder) => holders.includes(alias);
  const held = groups.flat().filter(holds);
  const near = (node: Holder) =>
    held.filter(({ zone }) => zone === node.zone).length +
    held.filter(({ host }) => host === node.host).length;
  const open = groups
    .flatMap((group) => (group.some(holds) ? [] : group))
    .filter(({ alias }) => !full.includes(alias));
  const least = Math.min(...open.map(near));
  const best = open.filter((node) => near(node) === least);
  const partition = path.slice(0, path.lastIndexOf('/'));
  const turn = [...partition].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 1_000_003, 0);
  return best[turn % best.length]?.alias;
}
