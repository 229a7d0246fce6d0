// What a database consists of, read without any row limit.
import { readEach } from './batches';
import { pathOf } from './dfs-path';
import { rowsOf, textOf, unexpectedResult, whole } from './listing';
import { pagedRows } from './paged-rows';
import { DATED_IDS, type PartitionLevel, readPartitionScheme } from './partition-scheme';
import { type RetentionPolicy, readRetention } from './retention';
import { literal } from './server-jobs';
import type { CallOptions, DdbSession } from './session';
import { tableSchema, tabletRows } from './tables';
import type { Cell } from './value';
import { dictionary } from './values';

/** The types whose values are points in time. A time of day is not one. */
const DATED = /^(DATE|MONTH|DATEHOUR|DATETIME|TIMESTAMP|NANOTIMESTAMP)$/;

/** A level of a partition scheme whose keys are points in time. */
export interface DateLevel {
  /** From 0. */
  level: number;
  kind: 'VALUE' | 'RANGE';
  /** DolphinDB's name for the type of the keys, such as DATE, MONTH or DATEHOUR. */
  type: string;
  /** All values or bounds in DolphinDB's notation, such as `2026.11.03`, in ascending order. */
  keys: string[];
}

export interface DatabaseLayout {
  scheme: PartitionLevel[];
  engine: string;
  sharesChunks: boolean;
  retention?: RetentionPolicy | undefined;
  dateLevels: DateLevel[];
  /** False if the server did not report the keys of a level that may hold dates. */
  isComplete: boolean;
}

const vectorIn = (cell: Cell | undefined) =>
  cell && typeof cell === 'object' && 'items' in cell ? cell : undefined;

/** Needs a signed-in session on a data or compute node. */
export async function databaseLayout(
  session: DdbSession,
  database: string,
  options: CallOptions,
): Promise<DatabaseLayout> {
  const script = `schema(database(${literal(database)}))`;
  const schema = dictionary(await session.run(script, options));
  const scheme = readPartitionScheme(schema);
  const isComposite = scheme.length > 1;
  const dateLevels: DateLevel[] = [];
  let isComplete = scheme.length > 0;
  for (const [level, { type: kind, partitionColumnType }] of scheme.entries()) {
    if (kind !== 'VALUE' && kind !== 'RANGE') continue;
    const shown = vectorIn(
      isComposite ? vectorIn(schema.partitionSchema)?.items[level] : schema.partitionSchema,
    );
    if (!shown && DATED_IDS.includes(partitionColumnType ?? 6)) isComplete = false;
    if (!shown || !DATED.test(shown.type)) continue;
    const rest = `${script}["partitionSchema"]${isComposite ? `[${level}]` : ''}`;
    const all = shown.total > shown.items.length ? vectorIn(await session.run(rest, whole(options))) : shown;
    if (!all || all.total > all.items.length) throw unexpectedResult('schema');
    dateLevels.push({ level, kind, type: shown.type, keys: all.items.map(textOf).sort() });
  }
  return {
    scheme,
    engine: textOf(schema.engineType) || 'OLAP',
    sharesChunks: schema.chunkGranularity !== 'TABLE',
    retention: readRetention(schema),
    dateLevels,
    isComplete,
  };
}

export interface TableLayout {
  name: string;
  /** The last part of its chunks' paths. Empty if the tables of the database share chunks. */
  index: string;
  isDimension: boolean;
  /** What turns each level's column into its key. `asis`, or no entry, means nothing does. */
  partitionFunctions: string[];
}

/** Needs a signed-in session on a data or compute node. */
export async function tableLayouts(
  session: DdbSession,
  database: string,
  options: CallOptions,
): Promise<TableLayout[]> {
  const listed = await session.call('listTables', [database], whole(options));
  return readEach(session, rowsOf(listed, 'listTables', ['tableName']), async (each, row) => {
    const name = textOf(row.tableName);
    const { partitionedBy, partitionFunctions = [] } = await tableSchema(each, { database, name }, options);
    const isDimension = partitionedBy.length === 0;
    return { name, index: textOf(row.physicalIndex), isDimension, partitionFunctions };
  });
}

/** One table's share of a replica. */
export interface HeldTablet {
  id: string;
  table: string;
  rows: number;
  bytes: number;
}

/** Returns a data node's tablets that have rows. Wildcards in the database's name can add those of others. */
export function tabletsBelow(
  session: DdbSession,
  database: string,
  options: CallOptions,
): Promise<HeldTablet[]> {
  const query = `select string(chunkId) as id, tableName, rowNum, diskUsage
from getTabletsMeta(chunkPath=${literal(`${pathOf(database)}/%`)}, diskUsage=true, top=-1)`;
  return pagedRows(
    session,
    query,
    (page) =>
      rowsOf(page, 'getTabletsMeta', ['id', 'rowNum', 'diskUsage']).map((row) => ({
        id: textOf(row.id),
        table: textOf(row.tableName),
        rows: tabletRows(row.rowNum),
        bytes: Number(row.diskUsage),
      })),
    options,
  );
}
