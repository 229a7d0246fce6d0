import type { DatabaseEntry } from '@/lib/protocols/dolphindb/database-tree';

/** What a policy backs up. An empty list means all databases, and a database without `tables` means all its tables. Both include future ones. */
export type Selection = { database: string; tables?: string[] | undefined }[];

/** Returns the path of a database of the rehearsal. `tag` is eight hex digits. */
export const scratchDatabase = (tag: string, name: string): string => `dfs://deck_rehearsal_${tag}_${name}`;
export const isScratchDatabase = (path: string): boolean =>
  /^dfs:\/\/deck_rehearsal_[0-9a-f]{8}_[a-z_]+$/.test(path);

/** Returns the databases that have tables, without Deck's own scratch databases and tables. The rehearsal backs up `wanted`. */
export function userDatabases(tree: DatabaseEntry[], wanted?: string): DatabaseEntry[] {
  return tree
    .filter(
      ({ path }) => !path.startsWith('dfs://deck_drill_') && (path === wanted || !isScratchDatabase(path)),
    )
    .map(({ path, tables }) => ({
      path,
      tables: tables.filter((name) => !/_restoring_[0-9a-f]{8}$/.test(name)),
    }))
    .filter(({ tables }) => tables.length > 0);
}

/** Returns the tables of a database that a selection covers. */
export function selectedTables(selection: Selection, { path, tables }: DatabaseEntry): string[] {
  if (selection.length === 0) return tables;
  const chosen = selection.find(({ database }) => database === path);
  return chosen ? tables.filter((name) => chosen.tables?.includes(name) ?? true) : [];
}

/** Returns the selected databases and tables that no longer exist. */
export function missingFrom(selection: Selection, tree: DatabaseEntry[]): string[] {
  return selection.flatMap(({ database, tables = [] }) => {
    const found = tree.find(({ path }) => path === database);
    if (!found) return [database];
    return tables.filter((name) => !found.tables.includes(name)).map((name) => `${database}/${name}`);
  });
}
