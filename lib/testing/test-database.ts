import path from 'node:path';
import { loadIntoPostgresql } from '../platform/db/postgresql/load.ts';
import { type Postgresql, startPostgresql } from './postgresql.ts';

/** One server for all tests of a process. */
let server: Promise<Postgresql> | undefined;

/** With DECK_TEST_DATABASE=postgresql, copies a data directory into a new PostgreSQL database and returns the variable that selects it. */
export async function databaseEnv(dataDir: string): Promise<Record<string, string>> {
  if (process.env.DECK_TEST_DATABASE !== 'postgresql') return {};
  server ??= startPostgresql();
  const url = await (await server).newDatabase();
  await loadIntoPostgresql(url, path.join(dataDir, 'deck.db'), { root: process.cwd() });
  return { DECK_DATABASE_URL: url };
}
