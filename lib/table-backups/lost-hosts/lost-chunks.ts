// The way back for chunks whose last replica is gone.
import 'server-only';
import { MAX_REPAIRED, type ReplicaReport } from '@/lib/operations/replicas/health/types';
import { removedNodesOf } from '@/lib/operations/scaling/removed-nodes';
import { db } from '@/lib/platform/db/client';
import { isFileChunk } from '@/lib/protocols/dolphindb/dfs-path';
import { newestFirst } from '@/lib/runs/order';
import type { Resources } from '@/lib/state/answers';
import type { ClusterState } from '@/lib/state/types';
import { type SavedTable, savedTables } from './backups';
import { nextRestore, type WantedTable } from './next-restore';

/** Returns the tables that had these chunks. A database that has lost a definition returns under a new name. Pure. */
export function tablesWith(paths: string[], saved: SavedTable[]): WantedTable[] {
  return saved.flatMap((each): WantedTable[] => {
    const { database, table, backup } = each;
    const own = paths.filter((path) => path.startsWith(`${database.replace('dfs:/', '')}/`));
    if (own.some(isFileChunk)) return [{ ...each, newDatabase: `${database}_restored` }];
    // A chunk's path ends with its table's physical index, unless the database's tables share their chunks.
    const indexes = backup.databases.find(({ path }) => path === database)?.indexes ?? {};
    const isOwn = (path: string): boolean => !indexes[table] || path.endsWith(`/${indexes[table]}`);
    return own.some(isOwn) ? [each] : [];
  });
}

export async function lostChunkResources({
  clusterId,
  name,
  hosts,
}: ClusterState): Promise<Pick<Resources, 'restorePoint' | 'forgetChunks'>> {
  const check = await db().replicaCheck.findUnique({ where: { clusterId } });
  const problems = (check?.report as ReplicaReport | undefined)?.problems ?? [];
  const lost = problems.filter(({ kind }) => kind === 'lost');
  if (lost.length === 0) return {};
  const replaced = (await removedNodesOf(clusterId))
    .map(({ hostId }) => hostId)
    .filter((hostId) => !hosts.some(({ id }) => id === hostId));
  const tables = tablesWith(
    lost.map(({ path }) => path),
    await savedTables(clusterId, replaced),
  );
  // The report lists only some chunks at a time, and a table must not be restored again for the next ones.
  const replacement = await db().run.findFirst({
    where: { clusterId, kind: { in: ['setup', 'rebuild-host', 'recover-controller'] } },
    select: { createdAt: true },
    orderBy: newestFirst,
  });
  const since = Math.min(replacement?.createdAt.getTime() ?? Date.now(), ...lost.map((each) => each.since));
  const chunkIds = lost.flatMap(({ id, path }) => (isFileChunk(path) ? [] : id)).slice(0, MAX_REPAIRED);
  return {
    restorePoint: await nextRestore(clusterId, tables, { clusterId, name }, since),
    ...(chunkIds.length > 0 && {
      forgetChunks: { operation: 'repair-replicas', input: { repair: 'forget', chunkIds } },
    }),
  };
}
