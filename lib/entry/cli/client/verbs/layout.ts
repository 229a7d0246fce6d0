import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import type { Cluster, Status } from '@/lib/entry/api/requests/clusters';
import type { Context } from '../context';
import { Failure } from '../failure';

type Polled = Status['nodes'][number];
export type Node = NodeSpec & Pick<Polled, 'health'>;

export interface Layout {
  nodes: Node[];
  spec: ClusterSpec;
  packageId?: string;
}

/** Reads a cluster's layout. Its nodes' health is unknown until Deck has polled them. */
export async function layoutOf({ id }: Cluster, { api }: Context): Promise<Layout> {
  const stored = await api.get<Omit<Layout, 'nodes'>>(`/clusters/${id}/draft`);
  const polled = await api.list<Polled>(`/clusters/${id}/nodes`).catch((error: unknown): Polled[] => {
    if (error instanceof Failure && error.problem.code === 'STATUS-UNKNOWN') return [];
    throw error;
  });
  const health = new Map(polled.map((node) => [node.alias, node.health]));
  return {
    ...stored,
    nodes: stored.spec.nodes.map((node) => ({ ...node, health: health.get(node.alias) ?? 'unknown' })),
  };
}
