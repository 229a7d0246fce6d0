// Sees every statement that Prisma sends, so nested writes and raw SQL cannot go unnoticed.
import type {
  SqlDriverAdapter,
  SqlDriverAdapterFactory,
  SqlQuery,
  SqlQueryable,
  SqlResultSet,
  Transaction,
} from '@prisma/driver-adapter-utils';
import { addRows, type Rows, type Tables } from './tables';

export interface Connections extends SqlDriverAdapterFactory {
  /** Returns a value that changes when another process has written. Connect first. */
  outsideVersion(): Promise<unknown>;
}

export interface WriteListener {
  readonly tables: Tables;
  written(rows: Rows): void;
}

type Queries = Pick<SqlQueryable, 'queryRaw' | 'executeRaw'>;

const NO_WRITE = /^\s*(SELECT|COMMIT|ROLLBACK|SAVEPOINT|RELEASE)\b/i;
/** Only Prisma's own statements name the schema. */
const WRITE = /^(INSERT INTO|UPDATE|DELETE FROM) ([`"][^`"]+[`"]\.)?[`"](\w+)[`"] [^;]*$/;

/** A host's row also counts as a row of each of its clusters. */
const clustersOfHost = (provider: string): string =>
  `(SELECT ${provider === 'sqlite' ? 'group_concat' : 'string_agg'}("clusterId", ',') FROM "ClusterHost" WHERE "hostId" = "Host"."id")`;

/** RETURNING would tell only the new value. */
const setsKey = (sql: string, keys: string[]): boolean =>
  new RegExp(`(SET|,) [\`"](${keys.join('|')})[\`"] =`).test(sql);

/** Returns queries that add what they write to `rows`. The database itself names the rows, through RETURNING. */
function noting(send: Queries, provider: string, tables: Tables, rows: Rows): Queries {
  /** Returns undefined if the statement has to be sent as it is. */
  const withKeys = (query: SqlQuery): Promise<SqlResultSet> | undefined => {
    if (NO_WRITE.test(query.sql)) return undefined;
    const [, verb, schema, name = ''] = WRITE.exec(query.sql) ?? [];
    const table = tables.get(name);
    const addWhole = (names: Iterable<string>): undefined => {
      for (const each of names) addRows(rows, each);
    };
    if (!table) return addWhole(tables.keys());
    const { keys, dependants } = table;
    if (!schema || keys.length === 0 || setsKey(query.sql, keys)) return addWhole([name, ...dependants]);
    const added = [...keys.map((key) => `"${key}"`), ...(name === 'Host' ? [clustersOfHost(provider)] : [])];
    const list = added.map((column, at) => `${column} AS "_key${at}"`).join(', ');
    const sql = `${query.sql}${query.sql.includes(' RETURNING ') ? ',' : ' RETURNING'} ${list}`;
    const own = <T>(all: ArrayLike<T>): T[] => Array.from(all).slice(0, -added.length);
    const note = (result: SqlResultSet): SqlResultSet => {
      for (const row of result.rows) {
        const values = Array.from(row).slice(-added.length).map(String);
        addRows(rows, name, name === 'Host' ? values.flatMap((value) => value.split(',')) : values);
      }
      if (verb === 'DELETE FROM' && result.rows.length > 0) addWhole(dependants);
      const { columnNames, columnTypes } = result;
      return { columnNames: own(columnNames), columnTypes: own(columnTypes), rows: result.rows.map(own) };
    };
    return send.queryRaw({ ...query, sql }).then(note, (error: unknown) => {
      // A commit whose answer was lost may have happened.
      addWhole([name, ...dependants]);
      throw error;
    });
  };
  return {
    queryRaw: (query) => withKeys(query) ?? send.queryRaw(query),
    executeRaw: (query) => withKeys(query)?.then((result) => result.rows.length) ?? send.executeRaw(query),
  };
}

const queriesOf = (target: SqlQueryable): Queries => ({
  queryRaw: target.queryRaw.bind(target),
  executeRaw: target.executeRaw.bind(target),
});

function watchTransaction(tx: Transaction, listener: WriteListener): Transaction {
  const rows: Rows = new Map();
  const telling = (end: () => Promise<void>) => () => end().finally(() => listener.written(rows));
  return Object.assign(tx, noting(queriesOf(tx), tx.provider, listener.tables, rows), {
    commit: telling(tx.commit.bind(tx)),
    // Prisma also rolls back after a commit whose answer was lost.
    rollback: telling(tx.rollback.bind(tx)),
  });
}

/** Tells `listener` which rows were written: after the commit, and before the writer continues. */
export function watchWrites(factory: Connections, listener: WriteListener): SqlDriverAdapterFactory {
  const connect = async (): Promise<SqlDriverAdapter> => {
    const adapter = await factory.connect();
    const send = queriesOf(adapter);
    const start = adapter.startTransaction.bind(adapter);
    const alone = <T>(work: (queries: Queries) => Promise<T>): Promise<T> => {
      const rows: Rows = new Map();
      return work(noting(send, adapter.provider, listener.tables, rows)).finally(() =>
        listener.written(rows),
      );
    };
    adapter.queryRaw = (query) =>
      NO_WRITE.test(query.sql) ? send.queryRaw(query) : alone(({ queryRaw }) => queryRaw(query));
    adapter.executeRaw = (query) => alone(({ executeRaw }) => executeRaw(query));
    adapter.startTransaction = async (level) => watchTransaction(await start(level), listener);
    return adapter;
  };
  return { provider: factory.provider, adapterName: factory.adapterName, connect };
}
