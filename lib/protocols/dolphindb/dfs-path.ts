/** Returns the path of a database in the cluster's file system: `/testDB` for `dfs://testDB`. */
export const pathOf = (database: string): string => database.replace(/^dfs:\//, '');
