import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { joiningHosts } from '@/lib/operations/scaling/joining';
import { removedNodesOf } from '@/lib/operations/scaling/removed-nodes';
import { db } from '@/lib/platform/db/client';
import type { Resources } from '@/lib/state/answers';
import type { ClusterState } from '@/lib/state/types';
import { metadataBackupAt, savedTables } from './lost-hosts/backups';
import { lostChunkResources } from './lost-hosts/lost-chunks';
import { nextRestore } from './lost-hosts/next-restore';
import { lostSince, successorOf } from './lost-hosts/successor';
import { survivingFiles } from './lost-hosts/surviving-files';

/** A host that this cluster has left is no spare: it may be lost too, and it has the old nodes' files. */
async function spareHosts({ clusterId, hosts }: ClusterState): Promise<Resources['spareHosts']> {
  const members = await db().clusterHost.findMany({ select: { hostId: true }, orderBy: { hostId: 'asc' } });
  const used = new Set([...members, ...(await removedNodesOf(clusterId))].map(({ hostId }) => hostId));
  return (await joiningHosts({ hosts })).filter(({ id, problem }) => !problem && !used.has(id));
}

/** Returns what the advice may draw on. Reads only Deck's database, and nothing for a sound cluster. */
export async function resourcesOf(state: ClusterState): Promise<Resources> {
  const { clusterId, hosts, nodes, replicas } = state;
  const lostIds = hosts.flatMap(({ id, declaredLost, emptied }) => (declaredLost || emptied ? id : []));
  if (lostIds.length === 0) {
    const hasLostChunks = replicas?.some(({ holders }) => holders.length === 0);
    return {
      spareHosts: state.unlistedHosts ? await spareHosts(state) : [],
      ...(hasLostChunks && (await lostChunkResources(state))),
    };
  }
  const cluster = await resolveCluster(clusterId);
  // An emptied host may have kept its backups on another disk. If not, they are marked as damaged.
  const tables = await savedTables(
    clusterId,
    hosts.flatMap(({ id, declaredLost, emptied }) => (declaredLost && !emptied ? id : [])),
  );
  const since = await lostSince(clusterId);
  const successor = state.leader ? undefined : await successorOf(clusterId, tables, since);
  const controllers = nodes.filter(holdsMetadata).map(({ alias }) => alias);
  return {
    spec: cluster.spec,
    spareHosts: await spareHosts(state),
    restorePoint: await nextRestore(clusterId, tables, successor, since),
    metadataBackupAt: await metadataBackupAt(clusterId, controllers, lostIds),
    preserve: await survivingFiles(cluster, lostIds),
  };
}
