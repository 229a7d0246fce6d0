import { unreadableReply } from './cannot-tell';
import { pathOf } from './dfs-path';
import { isDdbError } from './errors';
import { ownQuery, withoutMark } from './own-queries';
import type { CallOptions, DdbSession } from './session';
import type { Cell, DdbValue } from './value';
import { dictionary, records, scalar, texts } from './values';

/** A table of the cluster's file system. */
export interface TableName {
  /** `dfs://…`. */
  database: string;
  name: string;
}

/** What a data node holds of one table. */
export interface TabletSum {
  /** First folder of the path, which several databases may share. */
  folder: string;
  table: string;
  rows: number;
  bytes: number;
  partitions: number;
  /** Path of one of its partitions. */
  example: string;
}

/** Reads the `rowNum` of `getTabletsMeta`. Taken as 0, a NULL would hide the rows from backups and drops. */
export function tabletRows(cell: Cell | undefined): number {
  const rows = Number(cell ?? Number.NaN);
  if (!(rows >= 0)) throw unreadableReply('getTabletsMeta', `rowNum is ${cell ?? 'NULL'}`);
  return rows;
}

export const isQuotable = (text: string): boolean => !/["'\\\p{Cc}]/u.test(text);

/** Returns a string literal for a script. Rejects names that would need escaping. */
export function quoted(text: string): string {
  if (!isQuotable(text)) throw new Error(`not a name: ${text}`);
  return `"${text}"`;
}

export const loaded = ({ database, name }: TableName): string =>
  `loadTable(${quoted(database)}, ${quoted(name)})`;

/** Returns the rows and bytes that a data node holds per table. The node reads the size of every file. */
export async function tabletSums(
  session: DdbSession,
  table?: TableName,
  options: CallOptions = {},
): Promise<TabletSum[]> {
  const tablets = table
    ? `getTabletsMeta(${quoted(`${pathOf(table.database)}/%`)}, ${quoted(table.name)}, true, -1)`
    : 'getTabletsMeta(diskUsage=true, top=-1)';
  const rows = await session.run(
    `select sum(rowNum) as rowSum, sum(diskUsage) as bytes, count(*) as n, first(dfsPath) as example
from ${tablets}
group by regexReplace(regexReplace(dfsPath, "^/+", ""), "/.*", "") as folder, tableName`,
    options,
  );
  return records(rows).map(({ folder, tableName, rowSum, bytes, n, example }) => ({
    folder: String(folder),
    table: String(tableName),
    rows: Number(rowSum ?? 0),
    bytes: Number(bytes ?? 0),
    partitions: Number(n ?? 0),
    example: String(example),
  }));
}

export interface TableSchema {
  /** `OLAP`, `TSDB`, … */
  engine: string;
  columns: { name: string; type: string; comment: string }[];
  /** Empty for a dimension table. */
  partitionedBy: { column: string; scheme: string }[];
  /** From 3.00.1: what turns each level's column into its key. `asis` means nothing does. */
  partitionFunctions?: string[];
  sortColumns: string[];
  comment: string;
  /** Its partitions have their own paths, not shared with other tables in the database. */
  ownChunks: boolean;
}

const list = (cell: Cell | undefined): string[] => {
  if (cell === null || cell === undefined || cell === '') return [];
  return typeof cell === 'object' && 'form' in cell ? texts(cell as DdbValue) : [String(cell)];
};

/** Returns a table's schema. Needs a signed-in session on a data or compute node. */
export async function tableSchema(
  session: DdbSession,
  table: TableName,
  options: CallOptions = {},
): Promise<TableSchema> {
  const told = dictionary(await session.run(`schema(${loaded(table)})`, options));
  if (!told.colDefs) throw unreadableReply('schema', 'missing key colDefs');
  const schemes = list(told.partitionTypeName);
  const [comment = ''] = list(told.tableComment);
  // OLAP, the original engine, is not named in the schema.
  const [engine = 'OLAP'] = list(told.engineType);
  return {
    engine,
    comment,
    columns: records(told.colDefs as DdbValue).map((column) => ({
      name: String(column.name),
      type: String(column.typeString),
      comment: String(column.comment ?? ''),
    })),
    partitionedBy: list(told.partitionColumnName).map((column, i) => ({ column, scheme: schemes[i] ?? '' })),
    ...(told.partitionFunction ? { partitionFunctions: list(told.partitionFunction) } : {}),
    sortColumns: list(told.sortColumns),
    ownChunks: told.chunkGranularity === 'TABLE',
  };
}

/** True if a query touches more partitions than `maxPartitionNumPerQuery`. Partitions without rows may count too. */
export const isTooWide = (error: unknown): boolean =>
  isDdbError(error) && /S02039|relevant to the query is too large/.test(error.detail.seen ?? '');

/** Returns how many rows a table has, or undefined if it has too many partitions for one query. The server reads no rows. */
export async function countRows(
  session: DdbSession,
  table: TableName,
  options: CallOptions = {},
): Promise<number | undefined> {
  try {
    return Number(scalar(await session.run(ownQuery('exec', 'count(*)', loaded(table)), options)) ?? 0);
  } catch (error) {
    if (!isTooWide(error)) throw error;
    return undefined;
  }
}

export const PLAIN_NAME = /^\p{L}[\p{L}\p{N}_]*$/u;

/** Returns the condition that selects one VALUE partition, given its directory name. */
function valueCondition(column: string, type: string, value: string): string | undefined {
  if (!PLAIN_NAME.test(column)) return undefined;
  if (/^(SYMBOL|STRING)$/.test(type)) return isQuotable(value) ? `${column} == ${quoted(value)}` : undefined;
  if (/^(SHORT|INT|LONG)$/.test(type)) return /^-?\d+$/.test(value) ? `${column} == ${value}` : undefined;
  const [, year, month, day] = /^(\d{4})(\d\d)(?:M|(\d\d))$/.exec(value) ?? [];
  if (!year) return undefined;
  return day ? `date(${column}) == ${year}.${month}.${day}` : `month(${column}) == ${year}.${month}M`;
}

/** Returns conditions that narrow a query to a partition that has rows on this data node. */
async function onePartition(
  session: DdbSession,
  table: TableName,
  options: CallOptions,
  schema?: TableSchema,
): Promise<string[]> {
  const path = pathOf(table.database);
  const script = `exec dfsPath from getTabletsMeta(${quoted(`${path}/%`)}, ${quoted(table.name)}, false, 1)`;
  const [example = ''] = texts(await session.run(script, options));
  return conditionsFor(table, schema ?? (await tableSchema(session, table, options)), example);
}

/** Returns the directories in a partition's path, each with the condition that selects it, if there is one. */
function levelsOf(
  table: TableName,
  { partitionedBy, partitionFunctions, columns }: TableSchema,
  example: string,
): { value: string; condition: string | undefined }[] {
  const values = example
    .replace(/^\/+/, '/')
    .slice(pathOf(table.database).length + 1)
    .split('/');
  return values.map((value, level) => {
    const { column = '', scheme } = partitionedBy[level] ?? {};
    const type = columns.find(({ name }) => name === column)?.type;
    const isPlain = scheme === 'VALUE' && (partitionFunctions?.[level] || 'asis') === 'asis';
    return { value, condition: isPlain && type && value ? valueCondition(column, type, value) : undefined };
  });
}

/** Returns the conditions on the VALUE levels of the partition with this path. */
export const conditionsFor = (table: TableName, schema: TableSchema, example: string): string[] =>
  levelsOf(table, schema, example).flatMap(({ condition }) => condition ?? []);

/** Returns a pattern, below the database, for all partitions that those conditions select. */
export const patternFor = (table: TableName, schema: TableSchema, example: string): string =>
  levelsOf(table, schema, example)
    .map(({ value, condition }) => (condition ? value : '%'))
    .join('/');

/** Returns the first rows of a table. If it has too many partitions for one query, they come from one partition. */
export async function topRows(
  session: DdbSession,
  table: TableName,
  rows: number,
  options: CallOptions = {},
): Promise<DdbValue> {
  const script = ownQuery('select', `top ${Math.trunc(rows)} *`, loaded(table));
  try {
    return withoutMark(await session.run(script, options));
  } catch (error) {
    const conditions = isTooWide(error) ? await onePartition(session, table, options) : [];
    if (conditions.length === 0) throw error;
    return withoutMark(await session.run(`${script} where ${conditions.join(', ')}`, options));
  }
}

/** Reads one value of a table. The server loads whole columns for that, so `narrow` limits it to a partition of this node. */
export async function probeTable(
  session: DdbSession,
  table: TableName,
  narrow: boolean,
  options: CallOptions,
): Promise<void> {
  const schema = await tableSchema(session, table, options);
  const column = schema.columns.find(({ name }) => PLAIN_NAME.test(name))?.name ?? '*';
  const conditions = narrow ? await onePartition(session, table, options, schema) : [];
  const where = conditions.length > 0 ? ` where ${conditions.join(', ')}` : '';
  await session
    .run(ownQuery('select', `top 1 ${column}`, `${loaded(table)}${where}`), options)
    .catch((error: unknown) => {
      if (narrow || !isTooWide(error)) throw error;
      return probeTable(session, table, true, options);
    });
}

/** Identifies a table's partitions among all chunks by their path. */
export interface TablePath {
  database: string;
  /** The suffix of its partition paths; absent if all tables of the database share them. */
  mark?: string;
}

function partitionsAt({ database, mark }: TablePath): string {
  const path = pathOf(database);
  if (mark) return `file like ${quoted(`${path}/%/${mark}`)}`;
  return `file like ${quoted(`${path}/%`)} and not (file like "%.tbl") and not (file like "%/domain")`;
}

/** Returns the number of partitions in each state. Needs a signed-in session on the leader. */
export async function partitionStates(
  session: DdbSession,
  at: TablePath,
  options: CallOptions = {},
): Promise<Record<string, number>> {
  const script = `select count(*) as n from getClusterChunksStatus() where ${partitionsAt(at)} group by state`;
  const rows = records(await session.run(script, options));
  return Object.fromEntries(rows.map(({ state, n }) => [String(state), Number(n)]));
}

export interface PartitionRow {
  file: string;
  state: string;
  version: number;
  /** A comma-separated list of `alias:version:corrupted…`. */
  replicas: string;
}

/** Returns some partitions with their replicas, in descending order of name. */
export async function partitionRows(
  session: DdbSession,
  at: TablePath,
  { offset, limit }: { offset: number; limit: number },
  options: CallOptions = {},
): Promise<PartitionRow[]> {
  const script = `select file, state, version, replicas from getClusterChunksStatus() where ${partitionsAt(at)} order by file desc limit ${offset}, ${limit}`;
  return records(await session.run(script, options)).map((row) => ({
    file: String(row.file),
    state: String(row.state),
    version: Number(row.version ?? 0),
    replicas: String(row.replicas ?? ''),
  }));
}
