import 'server-only';
import { type ResolvedNode, sharedNodes } from '@/lib/cluster/records/resolve-nodes';
import { statusOf } from './status';

/** Returns the running nodes that users work with. Excludes agents, and by default all controllers but the leader. Throws NOT-FOUND. */
export async function workingNodes(
  clusterId: string,
  { withFollowers = false } = {},
): Promise<ResolvedNode[]> {
  const status = new Map(statusOf(clusterId)?.nodes.map((node) => [node.alias, node]));
  return (await sharedNodes(clusterId)).filter(({ alias, role }) => {
    const node = status.get(alias);
    return role !== 'agent' && node?.health === 'running' && (withFollowers || node.isLeader !== false);
  });
}
