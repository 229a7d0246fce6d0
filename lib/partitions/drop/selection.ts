import { z } from 'zod';
import { chunksBefore } from '@/lib/cluster/time-partitions/choose';
import type { DatedChunk, DatedDatabase } from '@/lib/cluster/time-partitions/types';
import { groupBy } from '@/lib/core/group-by';
import { sha256 } from '@/lib/core/hashes/sha256';

/** The reviewed partitions of one table. The name and the index are empty if the tables share chunks. */
const TableDrop = z.object({
  table: z.string(),
  index: z.string(),
  /** Oldest first. */
  chunks: z.array(
    z.object({ id: z.string(), partition: z.string().startsWith('/'), version: z.number().int() }),
  ),
});
export type TableDrop = z.infer<typeof TableDrop>;

export const DropArgs = z.object({
  database: z.string().startsWith('dfs://'),
  before: z.iso.date(),
  tables: z.array(TableDrop),
});
export type DropArgs = z.infer<typeof DropArgs>;

/** What a drop before some day takes and leaves. */
export interface Selection {
  chunks: DatedChunk[];
  tables: TableDrop[];
  /** They begin before the day, but reach into it or past it. */
  straddling: DatedChunk[];
  /** Paths that `dropPartition` might read as something else, or whose table is unknown. */
  unclear: string[];
}

const isFullPath = (partition: string, levels: number): boolean =>
  new RegExp(`^(/[^/%?*\\p{Cc}]+){${levels}}$`, 'u').test(partition) && !/\/\.\.?(\/|$)/.test(partition);

const order = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** `names` has the tables by physical index. The same chunks always give the same result, in the same order. */
export function select(db: DatedDatabase, names: Map<string, string>, before: string): Selection {
  const { chunks: older, straddling } = chunksBefore(db, Date.parse(before));
  const chunks = older.toSorted((a, b) => a.span.start - b.span.start || order(a.partition, b.partition));
  const tableOf = (index: string): string | undefined => (db.sharesChunks ? '' : names.get(index));
  const tables = [...groupBy(chunks, ({ index }) => index)].map(
    ([index, own]): TableDrop => ({
      table: tableOf(index) ?? '',
      index,
      chunks: own.map(({ id, partition, version }) => ({ id, partition, version })),
    }),
  );
  return {
    chunks,
    tables: tables.sort((a, b) => order(a.table, b.table)),
    straddling,
    unclear: chunks
      .filter(
        ({ partition, index }) => !isFullPath(partition, db.scheme.length) || tableOf(index) === undefined,
      )
      .map(({ partition }) => partition),
  };
}

/** Changes whenever a partition is added, removed or written, or a table is renamed. */
export const fingerprintOf = (tables: TableDrop[]): string => sha256(JSON.stringify(tables)).slice(0, 16);

export const countOf = (tables: TableDrop[]): number =>
  tables.reduce((sum, { chunks }) => sum + chunks.length, 0);
