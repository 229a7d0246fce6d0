/** Returns the path of a database in the cluster's file system: `/testDB` for `dfs://testDB`. */
export const pathOf = (database: string): string => database.replace(/^dfs:\//, '');

/** The database of Deck's write probe. Lists and counts of users' data leave it out. */
export const WRITE_PROBE = 'dfs://deck_write_probe';
