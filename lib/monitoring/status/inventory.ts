import 'server-only';
import { locate, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { hostsOf, rowsOf, sharedLayout } from '@/lib/cluster/records/resolve-cluster';
import { RESTART } from '@/lib/core/lint/restart-interval';
import { logger } from '@/lib/core/logger';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';

/** A deployed cluster as recorded in Deck's inventory. */
export interface WatchedCluster {
  id: string;
  name: string;
  nodes: NodeSpec[];
  /** Controllers form a Raft group. */
  ha: boolean;
  /** Each node and its installation, by alias. Used to verify a node's identity before trusting it. */
  nodeArgs: Map<string, NodeArgs>;
  /** Configuration revision that a node still has to be restarted for, by alias. */
  restartFor: Map<string, number>;
  /** The controllers start data and compute nodes that have died. */
  restartsWorkers?: boolean;
  /** The ids of the hosts on which Deck has no login. */
  watchedOnly?: string[];
  /** The aliases in each streaming Raft group. */
  streamingGroups?: string[][];
  /** Its part in asynchronous replication. `master` is the address that a slave pulls from. */
  replication?: { role: 'master' | 'slave'; master: string } | undefined;
}

export const controllersOf = ({ nodeArgs }: WatchedCluster): NodeArgs[] =>
  [...nodeArgs.values()].filter(holdsMetadata);

function replicationOf({
  nodes,
  nodeSettings,
  controllerSettings,
}: ClusterSpec): WatchedCluster['replication'] {
  const setting = (wanted: string) =>
    nodes.find(holdsMetadata)?.settings?.[wanted] ??
    controllerSettings[wanted] ??
    nodeSettings.findLast(({ name }) => name === wanted)?.value ??
    '';
  const role = setting('clusterReplicationMode').toLowerCase();
  return role === 'master' || role === 'slave'
    ? { role, master: setting('clusterReplicationMasterCtl') }
    : undefined;
}

function locationsOf(...cluster: Parameters<typeof locate>): WatchedCluster['nodeArgs'] {
  try {
    return new Map(
      locate(...cluster)
        .flatMap(nodesIn)
        .map((node) => [node.alias, node]),
    );
  } catch (err) {
    logger().warn({ err }, 'the paths of a cluster’s nodes are not known');
    return new Map();
  }
}

const marksOf = sharedValue('restart-revisions', (id: string) =>
  db().cluster.findUnique({
    where: { id },
    select: { id: true, restartMarks: { select: { alias: true, revision: true } } },
  }),
);

const readCluster = sharedValue(
  'watched-cluster',
  async (id: string): Promise<WatchedCluster | undefined> => {
    const [cluster, marks] = await Promise.all([sharedLayout(id), marksOf(id)]);
    const spec = cluster?.spec;
    if (!cluster || !spec?.success) return undefined;
    const { nodes, ha, controllerSettings } = spec.data;
    return {
      id,
      name: cluster.name,
      nodes,
      ha: ha || nodes.filter(({ role }) => role === 'controller').length > 1,
      nodeArgs: locationsOf(rowsOf(cluster), spec.data, hostsOf(cluster)),
      restartsWorkers: nodes
        .filter(holdsMetadata)
        .every(({ settings }) => Number(settings?.[RESTART] ?? controllerSettings[RESTART]) > 0),
      watchedOnly: cluster.installations.flatMap(({ hostId, watchedOnly }) => (watchedOnly ? hostId : [])),
      streamingGroups: spec.data.nodeSettings
        .filter(({ name }) => name === 'streamingRaftGroups')
        .flatMap(({ value }) => value.split(',').map((group) => group.trim().split(':').slice(1))),
      replication: replicationOf(spec.data),
      restartFor: new Map(marks?.restartMarks.map(({ alias, revision }) => [alias, revision])),
    };
  },
);

const deployed = sharedValue('deployed-clusters', () =>
  db().cluster.findMany({ where: { deployedAt: { not: null } }, select: { id: true } }),
);

/** Returns every cluster that has been deployed. An unchanged cluster is usually the same object as last time. */
export async function watchedClusters(): Promise<WatchedCluster[]> {
  // Prisma merges these reads, as they start together.
  const all = await Promise.all((await deployed()).map(({ id }) => readCluster(id)));
  return all.filter((cluster) => cluster !== undefined);
}
