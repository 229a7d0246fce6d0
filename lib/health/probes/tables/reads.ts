// Reads a few tables through every data node.
import 'server-only';
import { randomInt } from 'node:crypto';
import type { AlertKind } from '@/lib/alerts/checks/list';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { singleton } from '@/lib/core/singleton';
import { counted } from '@/lib/core/text';
import type { ProbeOutcome, ProbeProblem } from '@/lib/monitoring/probes/results';
import type { DatabaseEntry } from '@/lib/protocols/dolphindb/database-tree';
import { isPausing } from '@/lib/protocols/dolphindb/scan-budget';
import {
  PROBE_CALL,
  readColumn,
  somePartitions,
  someTablets,
  type Tablet,
} from '@/lib/protocols/dolphindb/table-probes';
import {
  conditionsFor,
  isQuotable,
  isTooWide,
  patternFor,
  type TableName,
  type TableSchema,
  tableSchema,
} from '@/lib/protocols/dolphindb/tables';
import { failedReadLine, noteProbed } from '@/lib/safety/data-check/probed-tables';
import { failureOf, fullName, interleaved } from '@/lib/safety/data-check/read-tables';
import { forgetList, listDatabases } from './listing';
import { beforeRetry, isFailure, type NodeError, onEach, type Reader } from './readers';
import { affordable, BUDGETS, type Budget, DIMENSION_ROWS, inTurn, isCut } from './sample';

/** No further table is begun after this long. */
const MOST_MS = 30_000;
const MOST_FAILING = 5;
const SHOWN = 12;

/** Repeating a read asks for the same partitions. */
interface Read {
  table: TableName;
  budget: Budget;
  pick: number;
}
/** `unsized` says why Deck could only ask for a single row. */
type Tried = Read & { errors: NodeError[]; unsized?: NodeError[] };

const NO_SCHEMA = { columns: [], partitionedBy: [] } as unknown as TableSchema;

const memory = (): Map<string, { turn: number; failing: Read[] }> => singleton('read-probe', () => new Map());

/** Returns whether a read has failed, and has not succeeded since. */
export const hasFailingRead = (clusterId: string): boolean =>
  Boolean(memory().get(clusterId)?.failing.length);

const unlessUntold =
  <T>(instead: T) =>
  (error: unknown): Promise<T> =>
    cannotTellOf(error) ? Promise.resolve(instead) : Promise.reject(error);

/** Without row counts, Deck asks for a single row: of one partition if it knows of many, or else of the table. */
async function readUnsized({ session }: Reader, { table, pick }: Read, schema: TableSchema): Promise<void> {
  const listed = await somePartitions(session, table.database).catch(unlessUntold([]));
  const isMany = listed.length > BUDGETS.round.partitions;
  const [tablet] = inTurn(isMany ? listed : [], pick, 1);
  await readColumn(session, table, schema, tablet, false);
}

/** A cut list may show only part of what a query would read, so every node lists that again. */
async function readIfSmall(
  readers: Reader[],
  { table, budget }: Read,
  schema: TableSchema,
  path: string,
): Promise<NodeError[]> {
  const held: Tablet[][] = [];
  const unlisted = await onEach(readers, async ({ session }) =>
    held.push(await someTablets(session, table, patternFor(table, schema, path))),
  );
  const tablet = held.flat().find((each) => each.path === path);
  if (unlisted.length > 0 || !tablet || affordable(held, () => '', budget) !== 'whole') return unlisted;
  return onEach(readers, ({ session }) => readColumn(session, table, schema, tablet));
}

async function attempt(all: Reader[], isWhole: boolean, read: Read): Promise<Tried> {
  const { table, budget, pick } = read;
  const held = new Map<string, Tablet[]>();
  let described: Promise<TableSchema> | undefined;
  const unlisted = await onEach(all, async ({ alias, session }) => {
    described ??= tableSchema(session, table, PROBE_CALL);
    await described;
    held.set(alias, await someTablets(session, table));
  });
  const untold = all.filter(({ alias }) =>
    unlisted.some((each) => each.alias === alias && cannotTellOf(each.error)),
  );
  if (described && untold.length > 0) {
    const known = await described.catch(unlessUntold(NO_SCHEMA));
    const errors = await onEach(untold, (reader) => readUnsized(reader, read, known));
    const others = unlisted.filter(({ error }) => !cannotTellOf(error));
    return { ...read, errors: [...errors, ...others], unsized: unlisted };
  }
  if (!described || held.size === 0) return { ...read, errors: unlisted };
  const schema = await described;
  const lists = [...held.values()];
  const isDimension = schema.partitionedBy.length === 0;
  if (isDimension && lists.flat().length === 0) return { ...read, errors: unlisted };
  const allowed = affordable(
    lists,
    ({ path }) => conditionsFor(table, schema, path).join(),
    isDimension ? { ...budget, rows: DIMENSION_ROWS } : budget,
  );
  if (allowed !== 'whole' && isCut(lists)) {
    const [path] = inTurn([...allowed].sort(), pick, 1);
    const isSized = path && isWhole && unlisted.length === 0;
    return { ...read, errors: isSized ? await readIfSmall(all, read, schema, path) : unlisted };
  }
  const errors = await onEach(
    all.filter(({ alias }) => held.has(alias)),
    async ({ alias, session }) => {
      const own = (held.get(alias) ?? []).filter(({ path }) => allowed === 'whole' || allowed.has(path));
      const [tablet] = inTurn(own, pick, 1);
      try {
        if (allowed === 'whole' && isWhole && unlisted.length === 0)
          return await readColumn(session, table, schema);
      } catch (error) {
        if (!isTooWide(error)) throw error;
      }
      if (tablet) await readColumn(session, table, schema, tablet);
    },
  );
  return { ...read, errors: [...unlisted, ...errors] };
}

const hasFailed = ({ errors }: Tried): boolean => errors.some(({ error }) => isFailure(error));
const isAmong = (tables: TableName[], table: TableName): boolean =>
  tables.some((each) => fullName(each) === fullName(table));

function problemOf(failed: Tried[]): ProbeProblem<AlertKind> {
  const names = failed.map(({ table }) => fullName(table)).sort();
  const lines = failed.flatMap(({ table, errors }) =>
    errors
      .slice(0, 3)
      .map(({ alias, error }) => failedReadLine(alias, fullName(table), failureOf(alias, error).seen)),
  );
  const message = {
    en: `Deck could not read ${counted(names.length, 'table')} of those that it tried.`,
    zh: `Deck 抽查的表中有 ${names.length} 张无法读取。`,
  };
  return { rule: 'read-failed', subject: '', message, seen: lines.slice(0, SHOWN).join('\n'), names };
}

/** Unless `isWhole`, a node that is down or has just started may explain a new error. An earlier one is always repeated. */
export async function probeReads(
  clusterId: string,
  readers: Reader[],
  databases: DatabaseEntry[],
  { full, isWhole }: { full: boolean; isWhole: boolean },
): Promise<ProbeOutcome> {
  const { turn = 0, failing = [] } = memory().get(clusterId) ?? {};
  const budget = full ? BUDGETS.full : BUDGETS.round;
  const tables = interleaved(databases).filter((table) => isQuotable(fullName(table)));
  const again = failing.filter(({ table }) => isAmong(tables, table));
  const isKnown = (table: TableName): boolean =>
    isAmong(
      again.map((each) => each.table),
      table,
    );
  const counts = ({ table }: Read): boolean => isWhole || isKnown(table);
  const fresh = inTurn(tables, turn, budget.tables).filter((table) => !isKnown(table));
  const end = performance.now() + MOST_MS;
  const tried: Tried[] = [];
  for (const read of again) tried.push(await attempt(readers, true, read));
  for (const table of fresh)
    if (performance.now() < end && tried.filter(hasFailed).length < MOST_FAILING)
      tried.push(await attempt(readers, isWhole, { table, budget, pick: randomInt(1e6) }));
  const doubtful = tried.filter((read) => counts(read) && hasFailed(read));
  let results = tried.filter((read) => !doubtful.includes(read));
  if (doubtful.length > 0) {
    await beforeRetry();
    for (const read of doubtful) results.push(await attempt(readers, true, read));
  }
  // A lasting failure is not worth a slow list in every round.
  if (doubtful.some(({ table }) => !isKnown(table) || !isPausing(clusterId, 'probeList'))) {
    forgetList(clusterId);
    const undropped = interleaved(await listDatabases(readers));
    results = results.filter(({ table }) => isAmong(undropped, table));
  }
  const failed = results.filter((read) => counts(read) && hasFailed(read));
  const unsure = results.filter((read) => read.errors.length > 0 && !failed.includes(read));
  const standing = unsure.filter(({ table }) => isKnown(table));
  for (const read of results.filter((each) => counts(each) && !unsure.includes(each)))
    if (isWhole || !failed.includes(read))
      noteProbed(clusterId, fullName(read.table), !failed.includes(read));
  memory().set(clusterId, { turn: turn + 1, failing: [...failed, ...standing] });
  const gaps = unsure.flatMap(({ table, errors }) =>
    errors
      // Another table has shown that the node serves.
      .filter(
        ({ error }) =>
          unsure.length === results.length || !(error.code === 'DDB-NO-PRIVILEGE' || isTooWide(error)),
      )
      .slice(0, 1)
      .map(({ error }) => ({ subject: fullName(table), why: error.text })),
  );
  const [unsized] = results.flatMap((read) => read.unsized ?? []);
  if (unsized) gaps.push({ subject: unsized.alias, why: unsized.error.text });
  const why = {
    en: 'Deck could not repeat a query that failed earlier.',
    zh: 'Deck 未能重新执行此前失败的查询。',
  };
  return {
    problems: failed.length > 0 ? [problemOf(failed)] : [],
    gaps: standing.length > 0 ? [...gaps, { subject: '', why }] : gaps,
    ...(results.length > 0 &&
      results.every(({ errors }) => errors.some(({ error }) => cannotTellOf(error))) && { isUnread: true }),
  };
}
