import type { ClusterStreams } from './state';

/** Every node is read this often, for its jobs and to find new streams. */
export const SWEEP_MS = 5 * 60_000;
export const TICK_MS = 5000;
const ACTIVE_MS = 30_000;
/** Five readings a second for each kind of node. This bounds Deck's CPU, and the sessions that it keeps open. */
const PER_NODE_MS = 200;
const VIEWED_MS = 15_000;

/** The time between readings in ms, by a node's activity. At `SWEEP_MS`, only the sweep reads it. */
export type Pace = Record<'idle' | 'active' | 'troubled', number>;

const spread = (leastMs: number, nodes: number): number =>
  Math.min(SWEEP_MS, Math.max(leastMs, nodes * PER_NODE_MS));

export function paceOf(clusters: Iterable<ClusterStreams>): Pace {
  const counts = { active: 0, troubled: 0 };
  for (const { nodes } of clusters)
    for (const { activity } of nodes.values()) if (activity !== 'idle') counts[activity]++;
  return {
    idle: SWEEP_MS,
    active: spread(ACTIVE_MS, counts.active + counts.troubled),
    troubled: spread(ACTIVE_MS, counts.troubled),
  };
}

/** Returns the time between readings that a cluster's open Streams page asks for. */
export const viewedPace = ({ viewedAt, nodes }: ClusterStreams, now: number): number =>
  now - viewedAt < VIEWED_MS ? spread(TICK_MS, nodes.size) : SWEEP_MS;

/** A reading expires when two later ones have not come. */
export const lifetimeOf = (everyMs: number): number => 2 * everyMs + ACTIVE_MS;
