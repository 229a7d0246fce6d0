import { isDdbError } from './errors';
import {
  idOf,
  ifSupported,
  isTrue,
  numberOf,
  type Row,
  rowsOf,
  textOf,
  unexpectedResult,
  whole,
} from './listing';
import { literal } from './server-jobs';
import type { CallOptions, DdbSession } from './session';
import { dictionary } from './values';

export interface SharedObject {
  name: string;
  /** For a table its kind, such as `BASIC`, or `REALTIME` for a stream table. */
  type: string;
  rows: number | undefined;
  bytes: number | undefined;
  /** Set for a handle of a DFS table, whose rows survive a restart. */
  dfsPath: string;
}

/** Returns the node's shared tables and variables, including stream tables. */
export async function sharedObjects(
  session: DdbSession,
  options: CallOptions,
): Promise<SharedObject[] | undefined> {
  const value = await ifSupported(session.call('objs', [true], whole(options)));
  if (!value) return undefined;
  return rowsOf(value, 'objs', ['name', 'shared'])
    .filter((row: Row) => isTrue(row.shared))
    .map((row: Row) => ({
      name: textOf(row.name),
      type: textOf(row.type),
      rows: numberOf(row.rows),
      bytes: numberOf(row.bytes),
      dfsPath: textOf(row.extra),
    }));
}

export interface PersistenceMeta {
  totalRows: number;
  directory: string;
  /** Set for an HA stream table. */
  raftGroup: number | undefined;
}

function metaOf(meta: Row): PersistenceMeta {
  const totalRows = numberOf(meta.totalSize);
  if (totalRows === undefined) throw unexpectedResult('getPersistenceMeta');
  return {
    totalRows,
    directory: textOf(meta.persistenceDir),
    raftGroup: idOf(meta.raftGroup),
  };
}

/** Throws DDB-ERROR unless the table is persisted and loaded. */
export async function persistenceMeta(
  session: DdbSession,
  table: string,
  options: CallOptions,
): Promise<PersistenceMeta | undefined> {
  const script = `getPersistenceMeta(objByName(${literal(table)}))`;
  const value = await ifSupported(session.run(script, whole(options)));
  return value && metaOf(dictionary(value));
}

export interface StreamTable {
  name: string;
  persisted: boolean;
  /** False for a persisted table that has not been declared since the node started. It has no figures. */
  loaded: boolean;
  rowsInMemory: number | undefined;
  totalRows: number | undefined;
  bytes: number | undefined;
}

/** Finds only loaded tables. One whose persistence cannot be read counts as not persisted. */
async function fromSharedObjects(
  session: DdbSession,
  options: CallOptions,
): Promise<StreamTable[] | undefined> {
  const objects = await sharedObjects(session, options);
  if (!objects) return undefined;
  const tables: StreamTable[] = [];
  for (const { name, rows, bytes } of objects.filter(({ type }) => type === 'REALTIME')) {
    const meta = await persistenceMeta(session, name, options).catch((error: unknown) => {
      if (!isDdbError(error, 'DDB-ERROR')) throw error;
      return undefined;
    });
    const totalRows = meta?.totalRows ?? rows;
    tables.push({
      name,
      persisted: Boolean(meta?.directory),
      loaded: true,
      rowsInMemory: rows,
      totalRows,
      bytes,
    });
  }
  return tables;
}

/** Returns the node's shared and persisted stream tables. */
export async function streamTables(
  session: DdbSession,
  options: CallOptions,
): Promise<StreamTable[] | undefined> {
  const value = await ifSupported(session.call('getStreamTables', [], whole(options)));
  if (!value) return fromSharedObjects(session, options);
  return rowsOf(value, 'getStreamTables', ['name', 'shared', 'persisted', 'loaded'])
    .filter((row: Row) => isTrue(row.shared) || isTrue(row.persisted))
    .map((row: Row) => ({
      name: textOf(row.name),
      persisted: isTrue(row.persisted),
      loaded: isTrue(row.loaded),
      rowsInMemory: numberOf(row.rowsInMemory),
      totalRows: numberOf(row.totalRows),
      bytes: numberOf(row.memoryUsed),
    }));
}
