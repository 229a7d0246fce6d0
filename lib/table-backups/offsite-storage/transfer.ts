import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
import { batchesOf, type Content, type Store } from './store';

/** A file with its path in the destination, and `from`, its path in the source. */
export type Transfer = PointFile & { from: string };

/** Streams files from one store to another through Deck. Calls `onBytes` with the size of each piece read. */
export async function transfer(
  from: Store,
  to: Store,
  files: Transfer[],
  onBytes: (bytes: number) => void,
): Promise<void> {
  async function* counted(batch: Transfer[]): Content {
    for await (const part of from.read(batch.map(({ from: path, bytes }) => ({ path, bytes })))) {
      onBytes(part.length);
      yield part;
    }
  }
  for (const batch of batchesOf(files)) await to.write(batch, counted(batch));
}
