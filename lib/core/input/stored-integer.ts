/** The largest value of an integer column. PostgreSQL rejects a query with a larger one, whereas SQLite finds nothing. */
export const MAX_STORED_INTEGER = 2 ** 31 - 1;
