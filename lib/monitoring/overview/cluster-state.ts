import type { ClusterStatus, NodeStatus } from '@/lib/monitoring/status/types';
import { isUnavailable } from './rows';

/** A status is stale after this many polling intervals. */
const staleIntervals = 3;

/** Whether the status is too old to trust. `now` is server time in ms. */
export function isStale({ at, intervalMs }: Pick<ClusterStatus, 'at' | 'intervalMs'>, now: number): boolean {
  return now - at > staleIntervals * intervalMs;
}

export type Leadership = 'led' | 'election' | 'no-quorum' | 'unknown';

/** Returns the leadership state. Without a Raft group, the single controller leads if it is up. */
export function leadership({ leader, quorum, source }: ClusterStatus): Leadership {
  if (source === 'none') return 'unknown';
  if (quorum && !hasMajority(quorum)) return 'no-quorum';
  if (leader) return 'led';
  return quorum ? 'election' : 'no-quorum';
}

type Quorum = NonNullable<ClusterStatus['quorum']>;

function hasMajority({ alive, total }: Quorum): boolean {
  return alive > total / 2;
}

/**
 * How close the Raft group is to losing its majority: complete, weakened (tolerates another failure), edge
 * (tolerates none), or lost.
 */
export type QuorumState = 'complete' | 'weakened' | 'edge' | 'lost';

/** Classifies a quorum. A full group of one or two never tolerates a failure, but counts as complete. */
export function quorumState(quorum: Quorum): QuorumState {
  const { alive, total } = quorum;
  if (!hasMajority(quorum)) return 'lost';
  if (alive === total) return 'complete';
  return hasMajority({ alive: alive - 1, total }) ? 'weakened' : 'edge';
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

/** Returns how many nodes are running, and a summary: `complete` if all are, `missing` if any is down, otherwise `moving`. */
export function nodesState({ nodes }: Pick<ClusterStatus, 'nodes'>): {
  running: number;
  state: 'complete' | 'moving' | 'missing';
} {
  const running = nodes.filter(({ health }) => health === 'running').length;
  const state = running === nodes.length ? 'complete' : nodes.some(isUnavailable) ? 'missing' : 'moving';
  return { running, state };
}

/** Returns whether every node is stopped. Such a cluster has no leader or quorum to lose. */
export const isStopped = (nodes: NodeStatus[]): boolean =>
  nodes.length > 0 && nodes.every(({ health }) => health === 'stopped');

/** Whether the active run has stopped this node on purpose. An unreachable host is never planned. */
export const isHeld = (node: NodeStatus, run?: { away: string[] }): boolean =>
  isUnavailable(node) && node.health !== 'unreachable' && run?.away.includes(node.alias) === true;

/** Whether some nodes are down, all of them on purpose. */
export function isPlanned(nodes: NodeStatus[], run?: { away: string[] }): boolean {
  const away = nodes.filter(isUnavailable);
  return away.length > 0 && away.every((node) => isHeld(node, run));
}

/** Nodes of one host, in the order given. */
export interface HostGroup {
  host: string;
  nodes: NodeStatus[];
  running: number;
}

/** Groups nodes by host. Hosts with a node that is not running come first, then they are sorted by address. */
export function byHost(nodes: NodeStatus[]): HostGroup[] {
  const groups = new Map<string, NodeStatus[]>();
  for (const node of nodes) groups.set(node.host, [...(groups.get(node.host) ?? []), node]);
  const collator = new Intl.Collator('en', { numeric: true });
  return [...groups]
    .map(([host, own]) => ({
      host,
      nodes: own,
      running: own.filter((node) => node.health === 'running').length,
    }))
    .sort(
      (a, b) =>
        Number(a.running === a.nodes.length) - Number(b.running === b.nodes.length) ||
        collator.compare(a.host, b.host),
    );
}
