import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
import { isUnreadable } from './errors';
import { batchesOf, piecesOf, type Store } from './store';

const PIECE_BYTES = 64 * 1024;

/** Returns how many files were good before the first error, and its reason. */
async function readUntilBad(store: Store, files: PointFile[]): Promise<{ good: number; reason?: string }> {
  let good = 0;
  try {
    for await (const { isLast } of piecesOf(files, store.read(files), () => PIECE_BYTES)) if (isLast) good++;
    return { good };
  } catch (error) {
    if (!isUnreadable(error)) throw error;
    return { good, reason: error.detail.seen ?? error.code };
  }
}

/** Implements `findDamaged` for a store that cannot hash its files where they are. */
export async function findDamagedByReading(
  store: Store,
  files: PointFile[],
  reasons?: Map<string, string>,
): Promise<PointFile[]> {
  const damaged: PointFile[] = [];
  for (const batch of batchesOf(files)) {
    for (let rest = batch; rest.length > 0; ) {
      const { good } = await readUntilBad(store, rest);
      const suspect = rest[good];
      rest = rest.slice(good + 1);
      if (!suspect) break;
      // Files arrive as one stream, so the error may belong to a neighbour.
      const { reason } = await readUntilBad(store, [suspect]);
      if (reason === undefined) continue;
      damaged.push(suspect);
      reasons?.set(suspect.sha256, reason);
    }
  }
  return damaged;
}
