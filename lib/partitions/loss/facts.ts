import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { DatedChunk, DatedDatabase } from '@/lib/cluster/time-partitions/types';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { amountOf, notHeldOf, type Piece, tableLosses } from './amounts';
import { findHolders, type Holding } from './holders';
import { replicationOf } from './replication';
import { savedCopies } from './saved-copies';
import type { Loss } from './types';

async function olderPointsOf(clusterId: string, database: string, pieces: Piece[]): Promise<string[]> {
  const wanted = pieces.map(({ table, chunk: { id, partition, version } }) => ({
    table,
    id,
    partition,
    version,
  }));
  const { copies, unread } = await savedCopies(
    { clusterId, database },
    wanted,
    await pointsOf({ clusterId }),
  );
  return [...new Set([...[...copies.values()].map(({ pointId }) => pointId), ...unread])];
}

/** Returns what deleting these chunks takes away. Read-only. Pass `holding` if it has been looked up already. */
export async function lossFacts(
  cluster: ResolvedCluster,
  { database }: DatedDatabase,
  chunks: DatedChunk[],
  holding?: Holding,
): Promise<Loss> {
  const storage = storageOf(cluster);
  const { restorePoints, exposed, unreadPoints } = holding ?? (await findHolders(storage, database, chunks));
  return {
    database,
    ...amountOf(chunks),
    tables: tableLosses(chunks),
    replication: await replicationOf(storage, database),
    restorePoints,
    notHeld: notHeldOf(exposed),
    unreadPoints,
    olderPoints: exposed.length > 0 ? await olderPointsOf(cluster.id, database, exposed) : [],
  };
}
