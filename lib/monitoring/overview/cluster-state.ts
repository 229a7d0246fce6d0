import type { ClusterStatus, NodeStatus, StatusSummary } from '@/lib/monitoring/status/types';
import { isUnavailable } from './rows';

/** A status is stale after this many polling intervals. */
const staleIntervals = 3;

/** Whether the status is too old to trust. `now` is server time in ms. */
export function isStale({ at, intervalMs }: Pick<ClusterStatus, 'at' | 'intervalMs'>, now: number): boolean {
  return now - at > staleIntervals * intervalMs;
}

export interface LeaderChange {
  now: string;
  before: string;
  /** Milliseconds since 1970. */
  at: number;
}

/** Returns the leader change between two status snapshots; none if either has no leader. */
export function leaderChange(
  before: string | undefined,
  status: Pick<ClusterStatus, 'leader' | 'leaderSince' | 'at'>,
): LeaderChange | undefined {
  const now = status.leader?.alias;
  if (!before || !now || before === now) return undefined;
  return { now, before, at: status.leaderSince ?? status.at };
}

/** Whether the active run has stopped this node on purpose. An unreachable host is never planned. */
export const isHeld = (node: NodeStatus, run?: { away: string[] }): boolean =>
  isUnavailable(node) && node.health !== 'unreachable' && run?.away.includes(node.alias) === true;

/** Whether a run is changing the cluster, and no node is down that it has not stopped. */
export const goesAsPlanned = (nodes: NodeStatus[], run: StatusSummary['activeRun']): boolean =>
  run !== undefined && !run.background && nodes.filter(isUnavailable).every((node) => isHeld(node, run));

/** Whether a start could bring the node back. It cannot on a host that does not respond. */
export const isStartable = ({ health }: Pick<NodeStatus, 'health'>): boolean =>
  health !== 'running' && health !== 'unreachable';
