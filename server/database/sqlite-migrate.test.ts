import Database from 'libsql';
import { beforeEach, expect, test } from 'vitest';
import { query, unpackRelease } from '@/e2e/compatibility/fixtures';
import { dirForTest } from '@/lib/testing/temp-dir';
import { migrationsIn } from './migrations.mjs';
import { migrateSqlite } from './sqlite-migrate.mjs';

const first = {
  name: '0001_first',
  sql: `CREATE TABLE Parent (id INTEGER PRIMARY KEY);
    CREATE TABLE Child (parent INTEGER REFERENCES Parent (id) ON DELETE CASCADE);
    INSERT INTO Parent VALUES (1); INSERT INTO Child VALUES (1);`,
};
let database: Database.Database;
const rows = (sql: string) => database.prepare(sql).all();
const upgrade = (...scripts: string[]) =>
  migrateSqlite(database, 'deck.db', [
    first,
    ...scripts.map((sql, at) => ({ name: `000${at + 2}_next`, sql })),
  ]);
const contents = () =>
  ['sqlite_master', '_prisma_migrations', 'Parent', 'Child'].map((table) => rows(`SELECT * FROM ${table}`));

beforeEach(async () => {
  database = new Database(':memory:');
  await upgrade();
  database.exec('PRAGMA foreign_keys=ON');
});

test('rebuilding a table keeps the rows that refer to it, whatever pragmas the migrations set', async () => {
  const rebuild = `CREATE TABLE new_Parent (id INTEGER PRIMARY KEY, name TEXT);
    INSERT INTO new_Parent (id) SELECT id FROM Parent; DROP TABLE Parent; ALTER TABLE new_Parent RENAME TO Parent;`;
  expect(await upgrade('PRAGMA foreign_keys=ON;', rebuild)).toEqual(['0002_next', '0003_next']);
  expect(rows('SELECT * FROM Child JOIN Parent ON id = parent')).toEqual([{ parent: 1, id: 1, name: null }]);
});

test.each([
  ['has an error', 'DELETE FROM Child; DROP TABLE Missing;', '0003_next: no such table: Missing'],
  ['leaves orphans', 'DELETE FROM Parent;', 'rows of Child would refer to missing rows'],
  ['fills the disk', 'PRAGMA max_page_count=20; INSERT INTO Added VALUES (zeroblob(1e6));', 'disk is full'],
])('nothing is applied if one migration %s', async (_, sql, message) => {
  const before = contents();
  await expect(upgrade('CREATE TABLE Added (a);', sql)).rejects.toThrow(message);
  expect(contents()).toEqual(before);
});

test('orphans that were there before do not block a migration', async () => {
  database.exec('PRAGMA foreign_keys=OFF; INSERT INTO Child VALUES (7)');
  expect(await upgrade('CREATE TABLE Added (a);')).toEqual(['0002_next']);
});

test('migrations are recorded as a released version recorded them with Prisma', async () => {
  const released = unpackRelease('0582a1a', dirForTest('deck-history-'));
  const history = `SELECT migration_name, checksum, logs, rolled_back_at, applied_steps_count, length(id),
    typeof(started_at), substr(finished_at, 24) FROM _prisma_migrations ORDER BY migration_name`;
  const table = "SELECT sql FROM sqlite_master WHERE name = '_prisma_migrations'";
  const theirs = query(released, history);
  database = new Database(':memory:');
  await migrateSqlite(database, 'deck.db', migrationsIn('prisma/migrations').slice(0, 18));
  expect(rows(history)).toEqual(theirs);
  expect(rows(table)).toEqual(query(released, table));
});
