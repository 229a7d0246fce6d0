// Plain SQL over every column of every table, for work that must not miss a column. It hides the differences between the two databases.
import path from 'node:path';
import Database from 'libsql';
import { connect, postgresqlUrl } from '@/server/database/postgresql.mjs';
import { beginExclusive } from './postgresql/exclusive';

type Row = Record<string, unknown>;

export interface TextColumn {
  table: string;
  column: string;
  isJson: boolean;
}

/** One write transaction on a connection of its own. Statements use `?` for parameters. */
export interface PlainSql {
  /** The name of the hidden column that locates a row, and a value below all of its values. */
  rowId: { name: string; first: unknown };
  textColumns(): Promise<TextColumn[]>;
  all<T = Row>(sql: string, values?: unknown[]): Promise<T[]>;
  /** Returns the number of changed rows. */
  run(sql: string, values?: unknown[]): Promise<number>;
  commit(): Promise<void>;
  /** Rewrites the tables after the commit, because both databases keep old contents in free space. */
  scrub(): Promise<void>;
  /** Rolls back what was not committed. */
  close(): Promise<void>;
}

/** By default, libSQL holds VACUUM's copy of the database in memory. The copy goes beside the file, because /tmp may be small. */
function rewrite(database: Database.Database, directory: string): void {
  database.exec(`PRAGMA temp_store=FILE; PRAGMA temp_store_directory='${directory.replaceAll("'", "''")}'`);
  try {
    database.exec('VACUUM; PRAGMA wal_checkpoint(TRUNCATE)');
  } finally {
    // The setting applies to the whole process.
    database.exec("PRAGMA temp_store_directory=''");
  }
}

/** Begins a transaction on an SQLite file. */
export function beginSqlite(file: string): PlainSql {
  const database = new Database(file, { timeout: 15_000 });
  database.exec('PRAGMA synchronous=FULL; PRAGMA secure_delete=ON; BEGIN IMMEDIATE');
  const all = async <T>(sql: string, values: unknown[] = []) => database.prepare(sql).all(values) as T[];
  return {
    rowId: { name: 'rowid', first: 0 },
    textColumns: () =>
      all(`SELECT m.name AS "table", c.name AS "column", c.type = 'JSONB' AS "isJson" FROM sqlite_master m, pragma_table_info(m.name) c
        WHERE m.type = 'table' AND m.name GLOB '[A-Z]*' AND m.name <> 'MetricBlock' AND c.type NOT IN ('INTEGER', 'BIGINT', 'REAL', 'BOOLEAN', 'DATETIME')`),
    all,
    run: async (sql, values = []) => database.prepare(sql).run(values).changes,
    commit: async () => void database.exec('COMMIT'),
    scrub: async () => rewrite(database, path.dirname(file)),
    close: async () => {
      if (database.inTransaction) database.exec('ROLLBACK');
      database.close();
    },
  };
}

async function beginPostgresql(url: string, isActive: boolean): Promise<PlainSql> {
  const client = await connect(url);
  try {
    await (isActive ? client.query('BEGIN') : beginExclusive(client));
  } catch (error) {
    await client.end();
    throw error;
  }
  const query = (sql: string, values: unknown[] = []) => {
    let count = 0;
    return client.query(
      sql.replaceAll('?', () => `$${++count}`),
      values,
    );
  };
  const all = async <T>(sql: string, values?: unknown[]) => (await query(sql, values)).rows as T[];
  return {
    rowId: { name: 'ctid', first: '(0,0)' },
    textColumns: () =>
      all(`SELECT table_name AS "table", column_name AS "column", data_type = 'json' AS "isJson" FROM information_schema.columns
        WHERE table_schema = current_schema() AND table_name IN (SELECT name FROM _deck_tables) AND data_type IN ('text', 'json')`),
    all,
    run: async (sql, values) => (await query(sql, values)).rowCount ?? 0,
    commit: async () => void (await query('COMMIT')),
    scrub: async () => {
      const tables = await all<{ name: string }>(
        "SELECT name FROM _deck_tables WHERE name NOT IN ('NodeSample', 'MetricBlock')",
      );
      // PostgreSQL 10 takes only one table per statement.
      for (const { name } of tables) await query(`VACUUM FULL "${name}"`);
    },
    close: () => client.end(),
  };
}

/** Begins a transaction on the database of this Deck. Throws DECK-ACTIVE if another Deck uses it, unless the caller is the active Deck. */
export async function beginPlainSql(dataDir: string, { isActive = false } = {}): Promise<PlainSql> {
  const url = postgresqlUrl();
  return url ? beginPostgresql(url, isActive) : beginSqlite(path.join(dataDir, 'deck.db'));
}
