import { SYSTEM_TABLES } from './capabilities';
import { WRITE_PROBE } from './dfs-path';
import { isDdbError } from './errors';
import { version } from './nodes';
import { hasArrived } from './releases';
import type { CallOptions, DdbSession } from './session';
import { texts } from './values';

export interface DatabaseEntry {
  /** `dfs://…`. */
  path: string;
  tables: string[];
}

async function listOrError(
  session: DdbSession,
  name: string,
  args: boolean[],
  options: CallOptions,
): Promise<string[] | Error> {
  try {
    return texts(await session.call(name, args, { page: { limit: 100_000 }, ...options }));
  } catch (error) {
    if (isDdbError(error, 'DDB-CLOSED', 'DDB-TIMEOUT', 'DDB-CANCELLED')) throw error;
    return error as Error;
  }
}

/**
 * Returns the databases and tables that the session's user may see, sorted. Call on a data or compute node.
 * Permissions may allow only one of the two lists, so this throws only if both fail.
 */
export const databaseTree = (session: DdbSession, options: CallOptions = {}): Promise<DatabaseEntry[]> =>
  treeOf(session, [], options);

/** As `databaseTree`, without the tables that the server keeps for itself, such as Orca's. */
export async function treeWithoutSystemTables(
  session: DdbSession,
  options: CallOptions = {},
): Promise<DatabaseEntry[]> {
  const { number } = await version(session);
  return treeOf(session, hasArrived(number, SYSTEM_TABLES) ? [false] : [], options);
}

async function treeOf(session: DdbSession, args: boolean[], options: CallOptions): Promise<DatabaseEntry[]> {
  const tables = await listOrError(session, 'getClusterDFSTables', args, options);
  const databases = await listOrError(session, 'getClusterDFSDatabases', args, options);
  if (tables instanceof Error && databases instanceof Error) throw tables;
  const tree = new Map<string, string[]>(
    (databases instanceof Error ? [] : databases).map((path) => [path, []]),
  );
  for (const path of tables instanceof Error ? [] : tables) {
    const cut = path.lastIndexOf('/');
    const database = path.slice(0, cut);
    tree.set(database, [...(tree.get(database) ?? []), path.slice(cut + 1)]);
  }
  tree.delete(WRITE_PROBE);
  return [...tree]
    .map(([path, names]) => ({ path, tables: names.sort() }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}
