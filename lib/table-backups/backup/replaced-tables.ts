import 'server-only';
import { toAppError } from '@/lib/core/errors/errors';
import { isFuture } from '@/lib/core/time/clock';
import type { ActionContext } from '@/lib/runs/action';
import { droppedChunks } from '@/lib/table-backups/restore-points/dropped-chunks';
import { mayHaveExpired } from '@/lib/table-backups/restore-points/expired-partitions';
import { readManifest } from '@/lib/table-backups/restore-points/files';
import type { Manifest, ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import { pointsOf } from '@/lib/table-backups/restore-points/store';

const MANIFESTS = 5;
const READ_MS = 120_000;

/** A table that keeps none of its chunks, apart from those that a reviewed drop or a retention policy deleted, is another table with the same name. */
function historyOf(
  table: ManifestTable,
  before: ManifestTable,
  pointId: string,
  isIntended: (partition: ManifestTable['partitions'][number]) => boolean,
): Pick<ManifestTable, 'since' | 'droppedRows'> {
  const present = new Set(table.partitions.map(({ chunkId }) => chunkId));
  const gone = before.partitions.filter((each) => !present.has(each.chunkId) && isIntended(each));
  const isSame =
    gone.length === before.partitions.length || before.partitions.some(({ chunkId }) => present.has(chunkId));
  const droppedRows = gone.reduce((sum, { rows }) => sum + rows, before.droppedRows ?? 0);
  return { since: isSame ? before.since : pointId, ...(droppedRows > 0 && { droppedRows }) };
}

/** Sets `since` and `droppedRows` on a new manifest's tables, by comparing each with its last backup that can be read. */
export async function markReplacedTables(ctx: ActionContext, manifest: Manifest): Promise<void> {
  const pending = new Map<string, ManifestTable>(
    manifest.databases.flatMap(({ path, tables }) => tables.map((table) => [`${path}/${table.name}`, table])),
  );
  let reads = 0;
  const points = await pointsOf({ clusterId: ctx.clusterId, policyId: manifest.policy.id });
  // One that a wrong clock dated must not stay the last backup for ever.
  const rank = ({ takenAt }: { takenAt: Date }): number => Number(isFuture(takenAt, Date.now()));
  for (const point of points.sort((a, b) => rank(a) - rank(b))) {
    const hasPending = point.databases.some(({ path, tables }) =>
      tables.some(({ name }) => pending.has(`${path}/${name}`)),
    );
    if (!hasPending) continue;
    if (++reads > MANIFESTS) return;
    const earlier = await ctx
      .connect(point.hostId)
      .then((conn) => readManifest(conn, point, { timeoutMs: READ_MS, signal: ctx.signal }))
      // A lost restore point must not stop the backup that replaces it.
      .catch((error: unknown) => {
        ctx.signal.throwIfAborted();
        const { en, zh } = toAppError(error).text;
        ctx.log(
          {
            en: `Deck could not read restore point ${point.id}, so it may not notice if a table has since been dropped and recreated. ${en}`,
            zh: `Deck 无法读取恢复点 ${point.id}，因此可能无法发现此后重建过的表。${zh}`,
          },
          'err',
        );
      });
    for (const saved of earlier?.databases ?? []) {
      const { path, tables } = saved;
      const latest = manifest.databases.find((each) => each.path === path) ?? saved;
      const dropped = await droppedChunks(ctx.clusterId, path, point.takenAt);
      const isIntended = (each: { chunkId: string; path: string }): boolean =>
        dropped.has(each.chunkId) || mayHaveExpired(each.path, saved, latest);
      for (const before of tables) {
        const table = pending.get(`${path}/${before.name}`);
        if (table) Object.assign(table, historyOf(table, before, manifest.id, isIntended));
        pending.delete(`${path}/${before.name}`);
      }
    }
  }
}
