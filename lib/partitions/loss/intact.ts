import 'server-only';
import { longRunning } from '@/lib/cluster/installations/remote';
import { formatBytes } from '@/lib/core/format/units';
import type { ActionContext } from '@/lib/runs/action';
import { noticingDamage } from '@/lib/table-backups/restore-points/examine';
import { badFiles, damagedFiles, readFileList, readManifest } from '@/lib/table-backups/restore-points/files';
import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import type { Point } from '@/lib/table-backups/restore-points/store';
import type { Piece } from './amounts';
import type { Amount } from './types';

/** A slow disk: 10 MB/s. */
const BYTES_PER_MS = 10_000;

/** How long it may take to read the backup of these partitions. */
export const readingMs = ({ hotBytes, coldBytes }: Amount): number =>
  Math.ceil((hotBytes + coldBytes) / BYTES_PER_MS);

/**
 * Hashes the files that a restore of these pieces would need. It writes nothing on the host, whose disk may be full.
 * Records the damage and throws RESTORE-POINT-DAMAGED if one differs.
 */
export function requireIntact(
  ctx: ActionContext,
  point: Point,
  saved: ManifestDatabase,
  pieces: Piece[],
): Promise<void> {
  const others = new Set(saved.tables.flatMap(({ partitions }) => partitions.map(({ chunkId }) => chunkId)));
  for (const { chunk } of pieces) others.delete(chunk.id);
  return noticingDamage(point.id, async () => {
    const conn = await ctx.connect(point.hostId);
    const options = longRunning(ctx);
    const all = await readFileList(conn, point.path, await readManifest(conn, point, options), options);
    const files = all.filter(
      ({ path }) => path.startsWith(`${saved.dir}/`) && !path.split('/').some((name) => others.has(name)),
    );
    const size = formatBytes(files.reduce((sum, { bytes }) => sum + bytes, 0));
    ctx.log({
      en: `Verifying ${size} of restore point ${point.id}, which holds the partitions.`,
      zh: `正在校验保存了这些分区的恢复点 ${point.id}（${size}）。`,
    });
    const bad = await badFiles(conn, point.path, files, options);
    if (bad) throw damagedFiles(bad);
  });
}
