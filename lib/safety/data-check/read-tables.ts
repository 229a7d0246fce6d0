import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { callAndReply } from '@/lib/core/findings/cannot-tell';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { readPartitions } from '@/lib/protocols/dolphindb/changed-partitions';
import { type DatabaseEntry, databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { budgetOn } from '@/lib/protocols/dolphindb/overdue';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { countRows, isTooWide, probeTable, type TableName } from '@/lib/protocols/dolphindb/tables';
import type { Failure, Reads } from './types';

const SAMPLE = 5;
/** On a node with more chunks, a query of all partitions could take minutes and fill its memory. */
const FEW_CHUNKS = 500;

export interface TableReads {
  readable: string[];
  errors: Failure[];
  /** Tables that Deck may not or cannot query, which says nothing about their data. */
  skipped: Failure[];
  isWhole: boolean;
}

export const failureOf = (subject: string, { code, detail, text }: AppError): Failure => ({
  subject,
  code,
  seen: (detail.cannotTell ? callAndReply(detail.cannotTell) : (detail.seen ?? text.en)).slice(0, 300),
  ...(detail.cannotTell && { cannotTell: detail.cannotTell }),
});

export const saysNothing = (error: AppError): boolean =>
  /<ChunkInRecovery>|out of memory|bad_alloc/i.test(error.detail.seen ?? '') ||
  isTooWide(error) ||
  error.detail.cannotTell !== undefined ||
  error.code === 'DDB-NO-PRIVILEGE';

export const fullName = ({ database, name }: TableName): string => `${database}/${name}`;

/** Returns the first table of every database, then the second, and so on. */
export function interleaved(databases: DatabaseEntry[]): TableName[] {
  return databases
    .flatMap(({ path, tables }) => tables.map((name, rank) => ({ database: path, name, rank })))
    .sort((a, b) => a.rank - b.rank);
}

const listTables = async (session: DdbSession, options: CallOptions): Promise<TableName[]> =>
  interleaved(await databaseTree(session, options));

interface Selection {
  all: boolean;
  /** Without `all`, tables beyond the first few are begun for this long. */
  forMs: number;
  chunks: number;
  before: Reads | undefined;
  /** The chunks written last before the stop. Older metadata may name files of theirs that are gone. */
  changed?: string[] | undefined;
}

/** Reads a value of each table, first of those that were tried before. Given time, it also counts them on a small node. */
export async function readTables(
  session: DdbSession,
  { all, forMs, chunks, before, changed = [] }: Selection,
  options: CallOptions,
): Promise<TableReads> {
  const isLarge = chunks > FEW_CHUNKS;
  const tried = new Set([
    ...(before?.readable ?? []),
    ...(before?.unreadable ?? []),
    ...(before?.lost ?? []),
  ]);
  const rank = (table: TableName): number => (tried.has(fullName(table)) ? 0 : 1);
  const tables = (await listTables(session, options)).sort((a, b) => rank(a) - rank(b));
  const read = async (each: DdbSession, table: TableName): Promise<Partial<TableReads>> => {
    const subject = fullName(table);
    try {
      await probeTable(each, table, isLarge, options);
      if (forMs > 0 && !isLarge) await countRows(each, table, options);
      if (all) await readPartitions(each, table, { paths: changed, isLarge }, options);
      return { readable: [subject] };
    } catch (error) {
      // A name that cannot be quoted is refused before any request.
      if (!isAppError(error)) return { skipped: [{ subject, code: 'NAME', seen: String(error) }] };
      return { [!each.open || saysNothing(error) ? 'skipped' : 'errors']: [failureOf(subject, error)] };
    }
  };
  const budget = { forMs: budgetOn(session.site, forMs), atLeast: all ? tables.length : SAMPLE };
  const results = await readEach(session, tables, read, budget);
  const found: TableReads = {
    readable: results.flatMap(({ readable = [] }) => readable),
    errors: results.flatMap(({ errors = [] }) => errors),
    skipped: results.flatMap(({ skipped = [] }) => skipped),
    isWhole: results.length === tables.length,
  };
  if (found.errors.length === 0 || !session.open) return found;
  const undropped = new Set((await listTables(session, options)).map(fullName));
  return { ...found, errors: found.errors.filter(({ subject }) => undropped.has(subject)) };
}
