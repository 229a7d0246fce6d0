// @needs hosts=1 postgresql
import { execSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { query, unpackRelease } from '@/e2e/compatibility/fixtures';
import { sha256 } from '@/lib/core/hashes/sha256';
import { builtCommand } from '@/lib/testing/built-command';
import { type Postgresql, startPostgresql } from '@/lib/testing/postgresql';
import { dirForFile } from '@/lib/testing/temp-dir';
import { withConnection } from '@/server/database/postgresql.mjs';

const main = await builtCommand();
const work = dirForFile('deck-postgresql-commands-');
const content = 'package '.repeat(400_000);
const upload = `packages/${sha256(content)}.zip`;
let server: Postgresql;
let url: string;

function deck(line: string, DECK_DATABASE_URL = url, input = '') {
  const env = { PATH: process.env.PATH, HOME: work, NODE_ENV: 'production', DECK_DATABASE_URL };
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...line.split(' ')], {
    cwd: work,
    encoding: 'utf8',
    env,
    input,
  });
  return { status, output: stdout + stderr };
}
const ends = (status: number, words: string) => ({ status, output: expect.stringContaining(words) });
const sql = (text: string, at = url) => withConnection(at, async (client) => (await client.query(text)).rows);
const files = () => execSync('find data -type f | sort | xargs sha256sum', { cwd: work, encoding: 'utf8' });
const USERS = 'SELECT username FROM "User" ORDER BY username';

beforeAll(async () => {
  server = await startPostgresql();
  url = await server.newDatabase();
  unpackRelease('dfec42a', `${work}/data`);
  mkdirSync(`${work}/data/packages`, { recursive: true });
  writeFileSync(`${work}/data/${upload}`, content);
  query(
    `${work}/data`,
    `UPDATE Package SET source = 'upload', sha256 = '${sha256(content)}' WHERE rowid = 1 RETURNING id`,
  );
  await sql('CREATE TABLE "Foreign" AS SELECT 1 AS kept');
});
afterAll(() => server.remove());

test('copy-database verifies the copy, leaves the source unchanged and does not overwrite existing data', async () => {
  const before = files();
  expect(deck('copy-database --data data', '')).toEqual(ends(1, 'Set DECK_DATABASE_URL'));
  expect(deck('copy-database --data data', 'mysql://u:Secret@h/d')).toEqual(ends(1, 'must look like'));
  expect(deck('copy-database --data data')).toEqual(ends(0, 'Copied and verified'));
  expect(deck('copy-database --data data')).toEqual(ends(1, 'already holds'));
  expect(files()).toBe(before);
  expect(await sql(USERS)).toEqual(query(`${work}/data`, USERS));
  expect(JSON.stringify(await sql('SELECT * FROM "ConfigRevision"'))).not.toContain('Fixture-s3-secret');
});

test('a backup from a Deck with no local copy of the package restores into both SQLite and PostgreSQL', async () => {
  mkdirSync(`${work}/standby`);
  writeFileSync(`${work}/standby/key`, readFileSync(`${work}/data/key`));
  await sql(
    `INSERT INTO "MetricBlock" SELECT id, '', 60, 3600, 7140, decode('7800ff', 'hex') FROM "Cluster" LIMIT 1`,
  );
  expect(deck('backup b.zip --data standby')).toEqual(ends(0, 'includes the key'));
  expect(deck('restore b.zip --data sqlite', '')).toEqual(ends(0, 'Restored'));
  expect(readFileSync(`${work}/sqlite/${upload}`, 'utf8')).toBe(content);
  expect(query(`${work}/sqlite`, 'SELECT hex(content) AS content FROM MetricBlock')).toEqual([
    { content: '7800FF' },
  ]);
  const licences = 'SELECT hex(content) AS content, createdAt FROM Licence';
  expect(query(`${work}/sqlite`, licences)).toEqual(query(`${work}/data`, licences));
  expect(deck('reset-password admin --data sqlite', '', 'a-new-password-1')).toEqual(ends(0, 'new password'));

  const other = await server.newDatabase();
  expect(deck('restore b.zip --data other', other)).toEqual(ends(0, 'into PostgreSQL'));
  expect(await sql(USERS, other)).toEqual(await sql(USERS));
  expect(await sql('SELECT content FROM "MetricBlock"', other)).toEqual([
    { content: Buffer.from('7800ff', 'hex') },
  ]);
  expect(existsSync(`${work}/other/key`)).toBe(true);
  expect(deck('reset-password admin --data other', other, 'a-new-password-1')).toEqual(
    ends(0, 'new password'),
  );
});

test('a restore replaces data only with --force and while no Deck is active', async () => {
  await sql(
    `DELETE FROM "User" WHERE username = 'vera'; UPDATE _deck_lease SET holder = 'deck-a', expires_at = 'infinity'`,
  );
  expect(deck('restore b.zip --data standby --force')).toEqual(ends(1, 'deck-a is using'));
  expect(deck('rotate-key --data standby')).toEqual(ends(1, 'deck-a is using'));
  await sql('UPDATE _deck_lease SET expires_at = now()');
  expect(deck('restore b.zip --data standby')).toEqual(ends(1, 'already holds'));
  expect(await sql(USERS)).toHaveLength(2);
  expect(deck('restore b.zip --data standby --force')).toEqual(ends(0, 'deck-before-restore'));
  expect(await sql(USERS)).toHaveLength(3);
  expect(await sql('SELECT kept FROM "Foreign"')).toEqual([{ kept: 1 }]);
});

test('copy-database --force is a restore: a user who was removed since stays out, and the rest is held', async () => {
  const active = 'SELECT username FROM "User" WHERE "disabledAt" IS NULL ORDER BY username';
  expect(await sql(active)).toEqual([{ username: 'admin' }, { username: 'otto' }]);
  expect(deck('copy-database --data data --force')).toEqual(ends(0, 'vera stays disabled'));
  expect(await sql(active)).toEqual([{ username: 'admin' }, { username: 'otto' }]);
  expect(await sql(`SELECT value FROM "Setting" WHERE key = 'restore-hold'`)).toMatchObject([
    { value: { held: expect.arrayContaining(['deck-backups:all']) } },
  ]);
});

test('the systemd unit does not contain the database password', () => {
  const { output } = deck('service');
  expect(output).toContain('EnvironmentFile=/etc/deck.env');
  expect(output).not.toContain('s3cret');
});

test('create-admin sets up an empty database once, and creates no key', async () => {
  const empty = await server.newDatabase();
  expect(deck('create-admin ann --data new', empty, 'a-first-password-1')).toEqual(ends(0, 'deck_'));
  expect(deck('create-admin bob --data new', empty, 'a-first-password-1')).toEqual(ends(1, 'already exists'));
  expect(await sql(USERS, empty)).toEqual([{ username: 'ann' }]);
  expect(existsSync(`${work}/new/key`)).toBe(false);
});
