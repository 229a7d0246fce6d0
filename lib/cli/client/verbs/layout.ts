import type { Cluster } from '@/lib/api/requests/clusters';
import type { Status } from '@/lib/api/requests/status-schemas';
import { show } from '@/lib/core/show';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { UsageError } from '../../usage-error';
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

/** Returns the nodes with these aliases, in the same order. Throws `UsageError`. */
export function nodesNamed(
  { name }: Cluster,
  { nodes }: { nodes: NodeSpec[] },
  aliases: string[],
): NodeSpec[] {
  const known = nodes.map(({ alias }) => alias);
  return aliases.map((alias) => {
    const node = nodes[known.indexOf(alias)];
    if (node) return node;
    throw new UsageError({
      en: `${name} has no node ${show(alias)}. Its nodes: ${known.join(', ')}`,
      zh: `${name} 没有节点 ${show(alias)}。现有节点：${known.join('、')}`,
    });
  });
}

/** Throws `UsageError`. */
export function portOf(word: string): number {
  if (/^[1-9]\d{0,4}$/.test(word) && Number(word) <= 65_535) return Number(word);
  throw new UsageError({
    en: `${show(word)} is not a port. Give a number from 1 to 65535`,
    zh: `${show(word)} 不是端口，请输入 1 到 65535 之间的数字`,
  });
}
