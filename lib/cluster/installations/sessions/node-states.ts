import 'server-only';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { askLeader } from './leader';

export interface NodeStates {
  leader?: string;
  quorum: boolean;
  nodes: { alias: string; online: boolean }[];
  at: string;
}

const askMs = 3000;

/** Queries all controllers once for the leader and the nodes' states. Never throws on network errors. */
export async function nodeStates(clusterId: string): Promise<NodeStates> {
  const cluster = await resolveCluster(clusterId);
  const controllers = controllersOf(cluster);
  const view = await askLeader(controllers, askMs);
  const online = new Set(view.nodes.filter((n) => n.online).map((n) => n.alias));
  const leader = view.leader
    ? controllers.find((c) => c.address === view.leader?.host && c.port === view.leader.port)?.alias
    : undefined;
  return {
    ...(leader ? { leader } : {}),
    quorum: view.quorum,
    nodes: cluster.spec.nodes.map(({ alias }) => ({ alias, online: online.has(alias) })),
    at: new Date().toISOString(),
  };
}
