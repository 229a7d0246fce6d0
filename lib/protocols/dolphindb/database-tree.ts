import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { readEach } from './batches';
import { SYSTEM_TABLES } from './capabilities';
import { WRITE_PROBE } from './dfs-path';
import { isDdbError } from './errors';
import { ifUntold } from './if-untold';
import { version } from './nodes';
import { hasArrived } from './releases';
import type { CallOptions, DdbSession } from './session';
import { records, texts, WHOLE } from './values';

export interface DatabaseEntry {
  /** `dfs://…`. */
  path: string;
  tables: string[];
}

const ALL = { page: WHOLE };

/** Returns the error if the other source may still answer. Throws a fault, a timeout or a lost connection. */
const orRefusal = (list: Promise<string[]>): Promise<string[] | Error> =>
  list.catch((error: unknown) => {
    if (!cannotTellOf(error) && !isDdbError(error, 'DDB-NO-PRIVILEGE')) throw error;
    return error as Error;
  });

async function tablesOf(session: DdbSession, databases: string[], options: CallOptions): Promise<string[]> {
  const paths = await readEach(
    session,
    databases.filter((path) => path !== WRITE_PROBE),
    async (each, database) =>
      records(await each.call('listTables', [database], { ...ALL, ...options })).map(
        ({ tableName }) => `${database}/${tableName}`,
      ),
  );
  return paths.flat();
}

/**
 * Returns the databases and tables that the session's user may see, sorted. Call on a data or compute node. It has
 * every table, or throws. If only the list of databases fails, those without tables are absent.
 */
export const databaseTree = (session: DdbSession, options: CallOptions = {}): Promise<DatabaseEntry[]> =>
  treeOf(session, [], options);

/** As `databaseTree`, without the tables that the server keeps for itself, such as Orca's. */
export async function treeWithoutSystemTables(
  session: DdbSession,
  options: CallOptions = {},
): Promise<DatabaseEntry[]> {
  const server = await version(session).catch(ifUntold(() => undefined));
  return treeOf(session, server && hasArrived(server.number, SYSTEM_TABLES) ? [false] : [], options);
}

async function treeOf(session: DdbSession, args: boolean[], options: CallOptions): Promise<DatabaseEntry[]> {
  const list = (name: string): Promise<string[] | Error> =>
    orRefusal(session.call(name, args, { ...ALL, ...options }).then(texts));
  let tables = await list('getClusterDFSTables');
  const databases = await list('getClusterDFSDatabases');
  if (!(databases instanceof Error) && (tables instanceof Error || tables.length === 0)) {
    const each = await orRefusal(tablesOf(session, databases, options));
    if (!(each instanceof Error)) tables = each;
  }
  if (tables instanceof Error) throw tables;
  const tree = new Map<string, string[]>(
    (databases instanceof Error ? [] : databases).map((path) => [path, []]),
  );
  for (const path of tables) {
    const cut = path.lastIndexOf('/');
    const database = path.slice(0, cut);
    if (!tree.has(database)) tree.set(database, []);
    tree.get(database)?.push(path.slice(cut + 1));
  }
  tree.delete(WRITE_PROBE);
  return [...tree]
    .map(([path, names]) => ({ path, tables: names.sort() }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}
