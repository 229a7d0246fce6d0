// Compares a backup with what the cluster had. Each comparison ends in yes, no or "cannot tell".
import { type CannotTell, unclearReply } from '@/lib/core/findings/cannot-tell';
import type { BackedUpChunk } from '@/lib/protocols/dolphindb/table-backups';
import type { TableShape, WorkState } from './work-state';

export type Final = NonNullable<WorkState['final']>;

/** The reply of `getBackupList`. */
export type Listing = BackedUpChunk[] | CannotTell;

export interface Problem {
  table: string;
  chunkPath: string;
  text: string;
}

export interface TableProof {
  /** For the manifest. If the backup's own list cannot be read, they are the cluster's. */
  saved: BackedUpChunk[];
  problems: Problem[];
  untold?: CannotTell | undefined;
}

/** Judges a table by its row counts before and after the final call. */
function byCounts(
  { name, engine }: TableShape,
  { counted = [] }: Final,
  saved: BackedUpChunk[],
  lacksChunks: boolean,
): Omit<TableProof, 'saved'> {
  const untold = counted.find((each) => each)?.untold;
  const counts = counted.flatMap((each) => each?.rows[name] ?? []);
  if (counts.length < 2) return { problems: [], untold };
  const least = Math.min(...counts);
  const most = Math.max(...counts);
  const rows = saved.reduce((sum, chunk) => sum + chunk.rows, 0);
  // Other engines keep duplicates and deleted rows until they merge files, so their backups can hold more.
  const isExact = engine === 'OLAP';
  if (most === 0 && !isExact) return { problems: [] };
  if (least === most && (isExact || rows < least))
    return {
      problems:
        rows === least ? [] : [{ table: name, chunkPath: name, text: `${rows} rows, expected ${least}` }],
    };
  const hasAll = !lacksChunks && counted.every((each) => each?.hasAllChunks);
  return { problems: [], untold: hasAll && rows >= least && (!isExact || rows <= most) ? undefined : untold };
}

/** `files` has the ids of the chunks that the backup has files of. */
export function proveTable(
  table: TableShape,
  final: Final,
  listing: Listing,
  files: ReadonlyMap<string, number>,
): TableProof {
  const expected = final.chunks.filter((chunk) => chunk.table === table.name);
  const stored = expected.filter(({ chunkId }) => files.has(chunkId));
  const listed = Array.isArray(listing) ? listing : [];
  // The server may refuse to list a table without rows.
  const isEmpty = expected.length === 0 || final.counted?.every((each) => each?.rows[table.name] === 0);
  let untold = Array.isArray(listing) || isEmpty ? undefined : listing;
  if (stored.some(({ rows, laterRows }) => rows || laterRows) && listed.every(({ rows }) => !rows))
    untold ??= unclearReply(
      'getBackupList',
      'no rows, although the backup has files of partitions with rows',
    );
  // File names are a guess, so they show that a chunk is missing only if they name others.
  const namesChunks = final.chunks.some(({ chunkId }) => files.has(chunkId));
  const saved = untold
    ? (namesChunks ? stored : expected).map(({ chunkId, dfsPath, rows, laterRows }) => ({
        chunkId,
        chunkPath: dfsPath.replace(/^\/+/, 'dfs://'),
        rows: rows ?? laterRows ?? 0,
      }))
    : listed;
  const found = new Map(saved.map(({ chunkId, rows }) => [chunkId, rows]));
  const problems = expected.flatMap(({ chunkId, dfsPath: chunkPath, rows, mayBeEmpty }): Problem[] => {
    const has = found.get(chunkId);
    if (has === undefined) return mayBeEmpty ? [] : [{ table: table.name, chunkPath, text: 'missing' }];
    // Other engines drop duplicates in the background, so their replicas can report different row counts.
    const differs = table.engine === 'OLAP' && rows !== undefined && rows !== has;
    return differs ? [{ table: table.name, chunkPath, text: `${has} rows, expected ${rows}` }] : [];
  });
  untold ??= table.untold;
  if (untold || problems.length > 0 || !final.counted) return { saved, problems, untold };
  return {
    saved,
    ...byCounts(
      table,
      final,
      saved,
      expected.some(({ chunkId }) => !found.has(chunkId)),
    ),
  };
}
