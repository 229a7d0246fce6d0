// A node whose port is closed to its peers still sends heartbeats, so the leader lists it.
import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { holdsData } from '@/lib/core/topology/roles';
import type { ClusterState, NodeState } from '@/lib/state/types';
import { askPeers } from './peers';

/** Tests again the nodes that monitoring last found blocked. No stop may rely on one that no peer reaches. */
export async function withBlocked(
  cluster: ResolvedCluster,
  state: ClusterState,
  blocked: string[] = [],
): Promise<ClusterState> {
  const suspects = state.nodes.filter((node) => holdsData(node) && blocked.includes(node.alias));
  if (suspects.length === 0) return state;
  const silent = state.hosts.flatMap(({ address, access }) => (access === 'reachable' ? [] : address));
  const listed = suspects.filter(({ inContact }) => inContact === 'yes');
  const reports = await askPeers(cluster, [...new Set(listed.map(({ host }) => host))], silent);
  const isBlocked = (node: NodeState): boolean => {
    // The peers have just failed to reach its whole host.
    if (!listed.includes(node)) return node.condition === 'unknown' && node.inContact === 'no';
    const { seen = 'unknown', unproven, listening = [] } = reports.get(node.host) ?? {};
    return seen !== 'unknown' && !unproven && !listening.includes(node.alias);
  };
  return {
    ...state,
    nodes: state.nodes.map((node) =>
      suspects.includes(node) && isBlocked(node) ? { ...node, inContact: 'no', blocked: true } : node,
    ),
  };
}
