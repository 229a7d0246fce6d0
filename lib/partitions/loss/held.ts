import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import type { Piece } from './amounts';

/**
 * Returns the pieces that a backup holds as they are now. A table that was created again has other chunk ids. Where
 * versions are missing or may have been used twice, `writtenAt` must give each chunk's last write, in ms since 1970.
 */
export function heldIn(saved: ManifestDatabase, pieces: Piece[], writtenAt: Map<string, number>): Piece[] {
  const copies = new Map(
    saved.tables.flatMap(({ engine, partitions }) =>
      partitions.map((each) => [each.chunkId, { ...each, engine }] as const),
    ),
  );
  return pieces.filter(({ chunk, rows }) => {
    const copy = copies.get(chunk.id);
    // DolphinDB cannot back up tables that share chunks.
    if (!copy || chunk.tables.length > 1) return false;
    // Other engines drop duplicates in the background, without a write.
    const hasRows = copy.engine !== 'OLAP' || copy.rows === rows;
    const written = writtenAt.get(chunk.id);
    const isUnwritten =
      written === undefined ? copy.version !== undefined : written < Date.parse(saved.takenAt);
    return hasRows && isUnwritten && (copy.version ?? chunk.version) === chunk.version;
  });
}
