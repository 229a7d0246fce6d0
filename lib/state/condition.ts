import { hasMajority } from '@/lib/core/topology/majority';
import { quorumOf } from './quorum';
import type { ClusterState, HostState, NodeCondition, NodeState } from './types';

/** From worst to best. */
export const CONDITIONS = [
  'no-quorum',
  'unreachable',
  'stopped',
  'election',
  'nodes-down',
  'unseen',
  'running',
] as const;

export type Condition = (typeof CONDITIONS)[number];

/** A node that replies late runs like any other. */
export const isRunning = ({ condition }: Pick<NodeState, 'condition'>): boolean =>
  condition === 'running' || condition === 'slow';

export const isServing = (node: Pick<NodeState, 'condition' | 'inContact'>): boolean =>
  isRunning(node) && node.inContact === 'yes';

/** Returns whether the cluster shows that a host is up, whatever Deck reaches. */
export const isKnownUp = ({ seenByPeers, isHeard }: HostState): boolean =>
  seenByPeers === 'yes' || isHeard === true;

/** Sums up a cluster in one word. `running` means that it has a leader, and that every node serves. */
export function conditionOf({ nodes, leader }: Pick<ClusterState, 'nodes' | 'leader'>): Condition {
  const having = (condition: NodeCondition): NodeState[] =>
    nodes.filter((node) => node.condition === condition);
  // A node has no `since` until Deck has checked it.
  const isUnchecked = having('unknown').some(({ since }) => since === undefined);
  if (!nodes.some(isRunning)) {
    if (isUnchecked) return 'unseen';
    const isInDoubt = having('unresponsive').some(({ inContact }) => inContact === 'unknown');
    return isInDoubt || having('unknown').length > 0 ? 'unreachable' : 'stopped';
  }
  if (quorumOf({ nodes }).majority === 'no') return 'no-quorum';
  if (leader === null) return 'election';
  if (leader === undefined) return isUnchecked ? 'unseen' : 'unreachable';
  return nodes.every((node) => isServing(node) && !node.blocked) ? 'running' : 'nodes-down';
}

/** How close the controllers are to losing their majority. A `weakened` group tolerates another failure. */
export type QuorumMargin = 'complete' | 'weakened' | 'edge' | 'lost';

export function quorumMargin(inContact: number, total: number): QuorumMargin {
  if (!hasMajority(inContact, total)) return 'lost';
  if (inContact === total) return 'complete';
  return hasMajority(inContact - 1, total) ? 'weakened' : 'edge';
}

/** Returns whether Deck knows enough of a running cluster to count its quorum. */
export const showsQuorum = (condition: Condition): boolean =>
  condition !== 'unseen' && condition !== 'unreachable' && condition !== 'stopped';
