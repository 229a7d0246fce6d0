import 'server-only';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { datedDatabase } from '@/lib/cluster/time-partitions/read';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { onStorageLeader, type Storage, storageOf } from '@/lib/operations/replicas/health/snapshot';
import { unseenNodeFindings, unseenNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { lossFacts } from '@/lib/partitions/loss/facts';
import { findHolders } from '@/lib/partitions/loss/holders';
import type { Loss } from '@/lib/partitions/loss/types';
import { chunksWithTasks } from '@/lib/protocols/dolphindb/drop-partitions';
import { databaseChunks } from '@/lib/protocols/dolphindb/replicas';
import { physicalIndexes } from '@/lib/protocols/dolphindb/table-backups';
import { databaseFacts } from '@/lib/protocols/dolphindb/table-restore';
import { ownAccount, ownRightsFindings } from '@/lib/table-backups/restore/own-rights';
import { scratchDatabase } from '@/lib/table-backups/restore-points/selection';
import { onFirstNode } from './first-node';
import { replicaFindings } from './obstacles';
import { rehearsalFindings, shapeOf } from './rehearsals';
import { type Selection, select } from './selection';

export interface DropFacts {
  /** What the nodes, the replicas, the disks and Deck's account have against the drop. */
  obstacles: Finding[];
  /** Absent if Deck cannot see all of the database. */
  found?: {
    db: DatedDatabase;
    selection: Selection;
    loss: Loss;
    /** The ids of the chunks with rows that no restore point holds. */
    exposed: string[];
  };
}

/** Returns a database's tables by physical index. */
export const tableNames = (storage: Storage, database: string): Promise<Map<string, string>> =>
  onFirstNode(storage, (session) => physicalIndexes(session, database, {}));

/** Reads a database afresh, and chooses its partitions before a day. */
export async function readSelection(cluster: ResolvedCluster, database: string, before: string) {
  const db = await datedDatabase(cluster, database);
  const names = db.sharesChunks ? new Map() : await tableNames(storageOf(cluster), database);
  return { db, selection: select(db, names, before) };
}

async function obstaclesTo(storage: Storage, db: DatedDatabase, { chunks }: Selection): Promise<Finding[]> {
  const { database } = db;
  const ids = new Set(chunks.map(({ id }) => id));
  const { user } = await consoleAccount(storage.clusterId, storage.controllers);
  const { owner } = await onFirstNode(storage, (session) => databaseFacts(session, database));
  return onStorageLeader(storage, async (session) => [
    ...replicaFindings(
      (await databaseChunks(session, database)).filter(({ id }) => ids.has(id)),
      await chunksWithTasks(session, [...ids]),
      db.replicationFactor,
    ),
    ...ownRightsFindings(await ownAccount(session, user), [
      { database, owner, replaces: [], drops: true },
      { database: scratchDatabase('*', '').slice(0, -1), replaces: [], drops: true },
    ]),
  ]);
}

export async function dropFacts(
  cluster: ResolvedCluster,
  { database, before }: { database: string; before: string },
): Promise<DropFacts> {
  const storage = storageOf(cluster);
  try {
    const unseen = unseenNodeFindings(await unseenNodes(storage));
    if (unseen.length > 0) return { obstacles: unseen };
    const { db, selection } = await readSelection(cluster, database, before);
    const holding = await findHolders(storage, database, selection.chunks);
    const loss = await lossFacts(cluster, db, selection.chunks, holding);
    const needsRoom = db.dates && !db.doubt && selection.chunks.length > 0 && shapeOf(db, db.dates.level);
    return {
      obstacles: [
        ...(await obstaclesTo(storage, db, selection)),
        ...(needsRoom ? await rehearsalFindings(cluster, needsRoom) : []),
      ],
      found: { db, selection, loss, exposed: holding.exposed.map(({ chunk }) => chunk.id) },
    };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return { obstacles: [findingOf(error)] };
  }
}
