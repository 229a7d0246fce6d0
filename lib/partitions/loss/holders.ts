import 'server-only';
import type { DatedChunk } from '@/lib/cluster/time-partitions/types';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { onStorageLeader, type Storage } from '@/lib/operations/replicas/health/snapshot';
import { db } from '@/lib/platform/db/client';
import { wallTimeOf } from '@/lib/protocols/dolphindb/listing';
import { databaseChunks } from '@/lib/protocols/dolphindb/replicas';
import { serverWallClock } from '@/lib/protocols/dolphindb/server-log';
import type { ActionContext } from '@/lib/runs/action';
import type { OperationName } from '@/lib/state/operation-table';
import { readManifest } from '@/lib/table-backups/restore-points/files';
import { FILE_LIST } from '@/lib/table-backups/restore-points/layout';
import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import { isUsable } from '@/lib/table-backups/restore-points/retention';
import { type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { type Piece, piecesOf } from './amounts';
import { heldIn } from './held';
import { requireIntact } from './intact';
import type { Holder } from './types';

/** What a table's newest backups do not hold, older ones hardly will. */
const READS_PER_TABLE = 3;
const READ_MS = 120_000;
/** These can put older metadata back, after which new writes get versions that a backup has seen with other rows. */
const REWINDING: OperationName[] = ['restore', 'upgrade-rollback', 'recover-controller', 'setup'];

export interface Holding {
  restorePoints: Holder[];
  /** Rows that none of them holds. */
  exposed: Piece[];
  unreadPoints: string[];
}

/** Throws if the manifest, or a file of the database, is missing. */
function readSaved(point: Point, database: string): Promise<ManifestDatabase | undefined> {
  return withHost(point.hostId, async (conn) => {
    const options = { timeoutMs: READ_MS };
    const saved = (await readManifest(conn, point, options)).databases.find(({ path }) => path === database);
    if (!saved) return undefined;
    const select = 'index($3, below) == 1 { print $3 }';
    await conn.exec(
      shell`cd ${point.path} && [ -s ${FILE_LIST} ] && awk -F '\t' -v ${`below=${saved.dir}/`} ${select} ${FILE_LIST} | tr '\n' '\\000' | xargs -0 -r ls -d >/dev/null`,
      { ...options, label: 'look for the files of a restore point' },
    );
    return saved;
  });
}

/** Returns when each chunk was last written, by Deck's clock. A chunk without a time is older than any backup. */
function writeTimes(storage: Storage, database: string): Promise<Map<string, number>> {
  return onStorageLeader(storage, async (session) => {
    const wall = await serverWallClock(session, {});
    const ahead = wall - Date.now();
    const chunks = await databaseChunks(session, database);
    const timeOf = (updated: string): number => (updated ? (wallTimeOf(updated) ?? wall) - ahead : 0);
    return new Map(chunks.map(({ id, updated }) => [id, timeOf(updated)]));
  });
}

/** Returns whether equal versions do not prove that a backup's chunks are unchanged. */
export async function needsTimes(clusterId: string, { tables, takenAt }: ManifestDatabase): Promise<boolean> {
  if (tables.some(({ partitions }) => partitions.some(({ version }) => version === undefined))) return true;
  const since = [{ endedAt: null }, { endedAt: { gt: new Date(takenAt) } }];
  return (await db().run.count({ where: { clusterId, kind: { in: REWINDING }, OR: since } })) > 0;
}

/**
 * Finds the newest restore points that hold these chunks as they are now. A review only looks for their files. A step
 * that is about to delete passes its `ctx`, to have them read.
 */
export async function findHolders(
  storage: Storage,
  database: string,
  chunks: DatedChunk[],
  ctx?: ActionContext,
): Promise<Holding> {
  const found: Holding = {
    restorePoints: [],
    exposed: piecesOf(chunks).filter(({ rows }) => rows > 0),
    unreadPoints: [],
  };
  const reads = new Map<string, number>();
  let writtenAt: Map<string, number> | undefined;
  for (const point of await pointsOf({ clusterId: storage.clusterId })) {
    const wanted = new Set(found.exposed.map(({ table }) => table));
    const names = (point.databases.find(({ path }) => path === database)?.tables ?? [])
      .map(({ name }) => `${point.policyId}/${name}`)
      .filter(
        (key) => wanted.has(key.slice(key.indexOf('/') + 1)) && (reads.get(key) ?? 0) < READS_PER_TABLE,
      );
    if (names.length === 0 || !isUsable(point, database)) continue;
    for (const key of names) reads.set(key, (reads.get(key) ?? 0) + 1);
    try {
      const saved = point.isUnreachable ? undefined : await readSaved(point, database);
      if (!saved) {
        found.unreadPoints.push(point.id);
        continue;
      }
      const isByTime = await needsTimes(storage.clusterId, saved);
      if (isByTime) writtenAt ??= await writeTimes(storage, database);
      const held = new Set(heldIn(saved, found.exposed, (isByTime && writtenAt) || new Map()));
      if (held.size === 0) continue;
      if (ctx) await requireIntact(ctx, point, saved, [...held]);
      const tables = [...new Set([...held].map(({ table }) => table))].sort();
      const takenAt = point.takenAt.toISOString();
      found.restorePoints.push({ id: point.id, takenAt, tables, partitions: held.size });
      found.exposed = found.exposed.filter((piece) => !held.has(piece));
    } catch (error) {
      if (!isAppError(error) || ctx?.signal.aborted) throw error;
      ctx?.log(error.text, 'err');
      found.unreadPoints.push(point.id);
    }
  }
  return found.exposed.length > 0 ? found : { ...found, unreadPoints: [] };
}
