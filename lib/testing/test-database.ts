// The database of a test: SQLite, or PostgreSQL with DECK_TEST_DATABASE=postgresql.
import { randomUUID } from 'node:crypto';
import { chmodSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@libsql/client';
import { withConnection } from '@/server/database/postgresql.mjs';
import { exportToSqlite } from '@/server/database/postgresql-export.mjs';
import { loadIntoPostgresql } from '../platform/db/postgresql/load.ts';
import { ANNOUNCE_WRITE } from '../platform/db/postgresql/outside-writes.ts';
import { newDataDir } from './empty-database.ts';
import { type Postgresql, startPostgresql } from './postgresql.ts';

/** The variables that lead a process to a test's data. The URL is empty for SQLite. */
export type DatabaseEnv = { DECK_DATA: string; DECK_DATABASE_URL: string };

export interface DatabaseOptions {
  /** For a test of SQLite itself: it uses SQLite whatever DECK_TEST_DATABASE says. */
  sqliteOnly?: boolean;
}

/** Returns whether the tests run on PostgreSQL. */
export const usesPostgresql = (): boolean => process.env.DECK_TEST_DATABASE === 'postgresql';

const nameIn = (url: string): string => new URL(url).pathname.slice(1);
const renamed = (url: string, name: string): string => url.replace(`/${nameIn(url)}?`, `/${name}?`);

async function moveIntoPostgresql(url: string, dataDir: string): Promise<void> {
  await loadIntoPostgresql(url, path.join(dataDir, 'deck.db'), { root: process.cwd() });
  removeSqliteFiles(dataDir);
}

const sqliteFiles = (dataDir: string): string[] =>
  readdirSync(dataDir)
    .filter((name) => name.startsWith('deck.db'))
    .map((name) => path.join(dataDir, name));

/** A test that reads a file that Deck does not use must fail, and not pass on old data. */
function removeSqliteFiles(dataDir: string): void {
  for (const file of sqliteFiles(dataDir)) rmSync(file);
}

/** Creates a migrated, empty database. Returns its URL. */
async function newTemplate(server: Postgresql): Promise<string> {
  const url = await server.newDatabase();
  const dir = newDataDir();
  await moveIntoPostgresql(url, dir);
  rmSync(dir, { recursive: true });
  return url;
}

/**
 * The global setup of both test runners: starts one PostgreSQL for all their workers, which are killed and so could
 * not stop a server of their own. Returns a function that removes it.
 */
export async function setup(): Promise<() => Promise<void>> {
  if (!usesPostgresql() || process.env.TEST_POSTGRESQL_TEMPLATE) return async () => {};
  const server = await startPostgresql('127.0.0.1', { isLight: true });
  process.env.TEST_POSTGRESQL_TEMPLATE = await newTemplate(server);
  return server.remove;
}

/** A process without a test runner, such as a benchmark, starts its own server. */
let ownTemplate: Promise<string> | undefined;

async function newDatabase(contents: 'tables' | 'nothing'): Promise<string> {
  ownTemplate ??= Promise.resolve(
    process.env.TEST_POSTGRESQL_TEMPLATE ?? startPostgresql().then(newTemplate),
  );
  const template = await ownTemplate;
  const name = `test_${randomUUID().replaceAll('-', '')}`;
  const source = contents === 'tables' ? nameIn(template) : 'template0';
  await withConnection(renamed(template, 'postgres'), (client) =>
    client.query(`CREATE DATABASE ${name} TEMPLATE ${source}`),
  );
  return renamed(template, name);
}

/** Creates a data directory with an empty, migrated database. */
export async function emptyDatabaseEnv({ sqliteOnly }: DatabaseOptions = {}): Promise<DatabaseEnv> {
  const dataDir = newDataDir();
  if (sqliteOnly || !usesPostgresql()) return { DECK_DATA: dataDir, DECK_DATABASE_URL: '' };
  removeSqliteFiles(dataDir);
  return { DECK_DATA: dataDir, DECK_DATABASE_URL: await newDatabase('tables') };
}

/** Prepares a data directory that holds `deck.db`. For PostgreSQL, its rows move into a new database. */
export async function databaseEnv(dataDir: string): Promise<DatabaseEnv> {
  if (!usesPostgresql()) return { DECK_DATA: dataDir, DECK_DATABASE_URL: '' };
  // Not from the template: Decks whose leases have the same id stop each other's commands on the hosts.
  const url = await newDatabase('nothing');
  await moveIntoPostgresql(url, dataDir);
  return { DECK_DATA: dataDir, DECK_DATABASE_URL: url };
}

/** Runs one statement outside Deck and returns its rows. It must be valid in both databases, with `?` for values. */
export async function query(
  { DECK_DATA: dataDir, DECK_DATABASE_URL: url }: DatabaseEnv,
  sql: string,
  values: string[] = [],
): Promise<Record<string, unknown>[]> {
  if (url) {
    let count = 0;
    const numbered = sql.replaceAll('?', () => `$${++count}`);
    return withConnection(url, async (client) => {
      const { rows, command } = await client.query(numbered, values);
      if (command !== 'SELECT') await client.query(ANNOUNCE_WRITE);
      return rows;
    });
  }
  const database = createClient({ url: `file:${dataDir}/deck.db` });
  return (await database.execute({ sql, args: values }).finally(() => database.close())).rows;
}

/**
 * Returns the files to search for what Deck has stored. PostgreSQL compresses its own files, so its rows are
 * exported into the data directory as `deck.db`.
 */
export async function databaseFiles(env: Partial<DatabaseEnv>): Promise<string[]> {
  const { DECK_DATA: dataDir = '', DECK_DATABASE_URL: url } = env;
  if (url) {
    const file = path.join(dataDir, 'deck.db');
    removeSqliteFiles(dataDir);
    await exportToSqlite(url, process.cwd(), file);
    chmodSync(file, 0o600);
  }
  return sqliteFiles(dataDir);
}
