import 'server-only';
import { locate, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { hostsOf, noSuchCluster, rowsOf, sharedLayout } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { sharedValue } from '@/lib/platform/db/shared-value';

/** A node with everything that is needed to find its log. */
export interface ResolvedNode extends NodeArgs {
  /** The node that serves this log: itself for controllers and agents, otherwise its agent, if any. */
  teller?: NodeArgs;
}

/** Returns all nodes of a cluster with their locations. Throws NOT-FOUND and the errors of `locate`. */
export async function resolveNodes(clusterId: string): Promise<ResolvedNode[]> {
  const cluster = await sharedLayout(clusterId);
  if (!cluster) throw noSuchCluster();
  if (!cluster.spec.success) throw cluster.spec.error;
  const installations = locate(rowsOf(cluster), cluster.spec.data, hostsOf(cluster));
  return installations.flatMap((at) =>
    nodesIn(at).map((node) => {
      const teller = holdsMetadata(node) ? node : at.agent;
      return { ...node, ...(teller && { teller }) };
    }),
  );
}

/** As `resolveNodes`, for pages. */
export const sharedNodes = sharedValue('page-nodes', resolveNodes);

/** Returns the nodes with these aliases, in the same order. Throws NOT-FOUND for an unknown alias. */
export async function nodesByAlias(clusterId: string, aliases: string[]): Promise<ResolvedNode[]> {
  const all = new Map((await sharedNodes(clusterId)).map((node) => [node.alias, node]));
  return aliases.map((alias) => {
    const node = all.get(alias);
    if (node) return node;
    throw new AppError('NOT-FOUND', {
      en: `The cluster has no node ${alias}.`,
      zh: `集群中没有节点 ${alias}。`,
    });
  });
}
