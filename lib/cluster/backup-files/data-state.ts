import { READER_TEST, WRITE_PROBE } from '@/lib/protocols/dolphindb/dfs-path';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { records } from '@/lib/protocols/dolphindb/values';

/** Maximum number of databases read from the result. Far more than any cluster has. */
const MAX_DATABASES = 1_000_000;

/**
 * The first part of a chunk's path names its database: `/prices/20240101/2gQ`. The server aggregates, because a
 * large cluster has millions of chunks. Counts alone would miss one partition dropped and another written, so
 * the chunk ids are summed too, using the HASH partition function, which is stable across versions.
 */
const QUERY = `select count(*) as chunks, sum(version) as versions, sum(hashBucket(string(chunkId), 1000003)) as identity
from getClusterChunksStatus()
group by regexReplace(regexReplace(file, "^/+", ""), "/.*", "") as name`;

/** Per-database totals that change only when data is written. */
export interface DataState {
  databases: {
    database: string;
    chunks: number;
    versions: number;
    /** A checksum of the chunk ids. Absent in states that were recorded without it. */
    identity?: number;
  }[];
}

/** Names the run's observation of the cluster at the time of a backup. */
export const baselineName = (backupId: string): string => `backup-baseline:${backupId}`;

/** A database that changed since the earlier state. */
export interface NewData {
  database: string;
  chunksBefore: number;
  chunksNow: number;
  /** Versions that chunks have gained; 0 when only the number of chunks differs. */
  writes: number;
}

/** Queries the leader for each database's chunk count and the sum of its chunk versions. Needs an administrator. Throws like `session.run`. */
export async function readDataState(session: DdbSession, options: CallOptions = {}): Promise<DataState> {
  const rows = records(await session.run(QUERY, { ...options, page: { limit: MAX_DATABASES } }));
  const databases = rows.map(({ name, chunks, versions, identity }) => ({
    database: `dfs://${String(name ?? '')}`,
    chunks: Number(chunks ?? 0),
    versions: Number(versions ?? 0),
    identity: Number(identity ?? 0),
  }));
  return {
    databases: databases
      .filter(({ database }) => database !== WRITE_PROBE && database !== READER_TEST)
      .sort((a, b) => (a.database < b.database ? -1 : 1)),
  };
}

const isSame = (a: DataState['databases'][number], b: DataState['databases'][number]) =>
  a.chunks === b.chunks &&
  a.versions === b.versions &&
  (a.identity === undefined || b.identity === undefined || a.identity === b.identity);

/** Returns the databases that were written, created or dropped since. */
export function newDataSince(before: DataState, now: DataState): NewData[] {
  const was = new Map(before.databases.map((state) => [state.database, state]));
  const is = new Map(now.databases.map((state) => [state.database, state]));
  const names = [...new Set([...was.keys(), ...is.keys()])].sort();
  return names.flatMap((database): NewData[] => {
    const old = was.get(database);
    const current = is.get(database);
    const writes = Math.max(0, (current?.versions ?? 0) - (old?.versions ?? 0));
    const chunksBefore = old?.chunks ?? 0;
    const chunksNow = current?.chunks ?? 0;
    if (old && current && isSame(old, current)) return [];
    return [{ database, chunksBefore, chunksNow, writes }];
  });
}
