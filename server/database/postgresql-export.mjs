// Copies Deck's data from PostgreSQL into an SQLite file, so that backups have one format and need no pg_dump.
import path from 'node:path';
import Database from 'libsql';
import { migrationsIn } from './migrations.mjs';
import { withConnection } from './postgresql.mjs';
import { appliedMigrations } from './postgresql-migrate.mjs';
import { migrateSqlite } from './sqlite-migrate.mjs';

const BATCH = 200;

/** @typedef {{ name: string, type: string }} Column */

/**
 * Returns Deck's tables in an SQLite database, with their columns and declared types.
 * @param {import('libsql').Database} database
 * @returns {{ table: string, columns: Column[] }[]}
 */
export function tablesOf(database) {
  const tables = /** @type {{ name: string }[]} */ (
    database
      .prepare("SELECT name FROM sqlite_master WHERE type = 'table' AND name GLOB '[A-Z]*' ORDER BY name")
      .all()
  );
  return tables.map(({ name }) => ({
    table: name,
    columns: /** @type {Column[]} */ (
      database.prepare('SELECT name, type FROM pragma_table_info(?)').all([name])
    ),
  }));
}

/**
 * Returns the expression that reads a column of PostgreSQL in the form that SQLite stores.
 * @param {Column} column
 */
function asStored({ name, type }) {
  if (type === 'DATETIME') return `to_char("${name}", 'YYYY-MM-DD"T"HH24:MI:SS.MS"+00:00"')`;
  if (type === 'BOOLEAN') return `"${name}"::int`;
  return type === 'JSONB' ? `"${name}"::text` : `"${name}"`;
}

/**
 * Yields a table's rows in batches, inside the caller's transaction.
 * @param {import('pg').Client} client
 * @param {string} table
 * @param {Column[]} columns
 * @returns {AsyncGenerator<unknown[][]>}
 */
export async function* readRows(client, table, columns) {
  await client.query(`DECLARE batch NO SCROLL CURSOR FOR SELECT ${columns.map(asStored)} FROM "${table}"`);
  for (;;) {
    const { rows } = await client.query({ text: `FETCH ${BATCH} FROM batch`, rowMode: 'array' });
    if (rows.length === 0) break;
    yield rows;
  }
  await client.query('CLOSE batch');
}

/**
 * Returns SQLite's migrations up to and including `last`.
 * @param {string} root
 * @param {string} last
 */
function migrationsUpTo(root, last) {
  const all = migrationsIn(path.join(/* turbopackIgnore: true */ root, 'prisma/migrations'));
  if (!all.some(({ name }) => name === last))
    throw new Error(`this version does not know the migration ${last}`);
  return all.filter(({ name }) => name <= last);
}

/**
 * Writes one consistent snapshot into a new SQLite file, while Deck may be running.
 * @param {string} url
 * @param {string} root the checkout, or the built `dist`
 * @param {string} file
 */
export function exportToSqlite(url, root, file) {
  /** @param {import('pg').Client} client */
  const copy = async (client) => {
    await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
    const last = (await appliedMigrations(client)).at(-1);
    if (!last) throw new Error('PostgreSQL holds no Deck database');
    const database = new Database(file);
    try {
      database.exec('PRAGMA synchronous=OFF; PRAGMA journal_mode=MEMORY');
      await migrateSqlite(database, file, migrationsUpTo(root, last));
      database.exec('PRAGMA foreign_keys=OFF; BEGIN');
      for (const { table, columns } of tablesOf(database)) {
        const names = columns.map(({ name }) => `"${name}"`);
        const insert = database.prepare(`INSERT INTO "${table}" (${names}) VALUES (${names.map(() => '?')})`);
        database.exec(`DELETE FROM "${table}"`);
        for await (const rows of readRows(client, table, columns)) for (const row of rows) insert.run(row);
      }
      database.exec('COMMIT');
    } finally {
      database.close();
    }
  };
  return withConnection(url, copy, { onlyReads: true });
}
