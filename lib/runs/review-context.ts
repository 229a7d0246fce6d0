import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { ClusterState } from '@/lib/state/types';

/**
 * What one review has seen, so that its checks need not ask again (ADR 069). No run or other review gets it.
 * The hosts' answers reach its checks through their connections: see `askingOnce`.
 */
export interface ReviewContext {
  /** As the hosts showed it at the start of the review. */
  state: ClusterState;
  /** The controllers' latest replies, by group: the revert of a node change may ask others than the recorded ones. */
  views: Map<string, LeaderView>;
}
