import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import { BATCH_BYTES, BATCH_PARTITIONS } from './batches';
import type { ServerFacts } from './facts';

/** 100 MB/s, a fifth of what DolphinDB reports for SSDs. */
const BYTES_PER_MS = 100_000;
const CALL_MS = 1000;
/** The final call compares the update time of every partition. */
const PARTITION_MS = 1;

export interface DatabaseEstimate {
  path: string;
  tables: number;
  partitions: number;
  bytes: number;
  /** A lower bound: updates in place do not show in row counts. */
  copyBytes: number;
  /** How long one batch locks its partitions. */
  batchLockMs: number;
  /** How long the final call locks the database. */
  finalLockMs: number;
  /** True if `finalLockMs` is what the previous backup took. */
  measured: boolean;
}

const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);

export function estimate(
  databases: ServerFacts['databases'],
  previous: DatabaseSummary[],
): DatabaseEstimate[] {
  return databases.map(({ path, tables }) => {
    const before = previous.find((each) => each.path === path);
    const copies = tables.map(({ table, rows, bytes, partitions }) => {
      const added = Math.abs(rows - (before?.tables.find(({ name }) => name === table)?.rows ?? 0));
      const copyBytes = rows > 0 ? Math.round(bytes * Math.min(1, added / rows)) : 0;
      const perPartition = bytes / Math.max(partitions, 1);
      const batch = Math.max(perPartition, Math.min(BATCH_BYTES, perPartition * BATCH_PARTITIONS, copyBytes));
      return { copyBytes, batch };
    });
    const partitions = sum(tables.map((table) => table.partitions));
    return {
      path,
      tables: tables.length,
      partitions,
      bytes: sum(tables.map(({ bytes }) => bytes)),
      copyBytes: sum(copies.map(({ copyBytes }) => copyBytes)),
      batchLockMs: Math.round(CALL_MS + Math.max(0, ...copies.map(({ batch }) => batch)) / BYTES_PER_MS),
      finalLockMs: before?.lockMs ?? CALL_MS + partitions * PARTITION_MS,
      measured: before?.lockMs !== undefined,
    };
  });
}

/** What changed is stored twice: in the working copy and in the restore point. */
export const neededBytes = (estimates: DatabaseEstimate[]): number =>
  2 * sum(estimates.map(({ copyBytes }) => copyBytes));
