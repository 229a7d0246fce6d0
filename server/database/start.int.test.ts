// @needs hosts=1

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import Database from 'libsql';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';

let scratch: string;
let template: string;
let dir: string;
let file: string;
let made = 0;

const prefix = (words: string[]) => [...words, process.execPath, 'server/database/migrate.mjs', file];
/** Prepares the data directory as `npm start` does before it serves. */
function start(...before: string[]) {
  const [command = '', ...args] = prefix(before);
  const { status, stdout, stderr } = spawnSync(command, args, {
    encoding: 'utf8',
    env: { ...process.env, DECK_KEY_FILE: undefined },
  });
  return { status, output: stdout + stderr };
}

beforeAll(() => {
  scratch = mkdtempSync(path.join(os.tmpdir(), 'deck-start-'));
  template = path.join(scratch, 'template');
  execFileSync(process.execPath, ['server/database/migrate.mjs', path.join(template, 'deck.db')]);
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
beforeEach(() => {
  dir = path.join(scratch, String(++made));
  file = path.join(dir, 'deck.db');
  cpSync(template, dir, { recursive: true });
});

describe('the lock on the data directory', () => {
  /** Another Deck, in a process of its own. */
  async function other(...before: string[]) {
    const code = `import { lockDirectory } from './server/database/lock.mjs'; lockDirectory(${JSON.stringify(dir)}); console.log('locked'); process.stdin.resume();`;
    const [command = '', ...args] = [...before, process.execPath, '--input-type=module', '-e', code];
    const child = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    await once(child.stdout, 'data');
    return child;
  }

  test('rejects a second Deck with the first one’s PID, and is released when the first is killed', async () => {
    const first = await other();
    expect(start()).toEqual({
      status: 1,
      output: expect.stringContaining(`another Deck (process ${first.pid}) uses ${dir}.`),
    });
    first.kill('SIGKILL');
    await once(first, 'exit');
    expect(start()).toEqual({ status: 0, output: '' });
  });

  test('ignores PIDs that an earlier version left in the lock file', () => {
    writeFileSync(path.join(dir, 'deck.lock'), `${process.pid}\n1\n`);
    expect(start()).toEqual({ status: 0, output: '' });
    // Other users have no access to anything in the directory.
    expect(statSync(path.join(dir, 'deck.lock')).mode & 0o077).toBe(0);
  });

  const container = ['unshare', '--pid', '--fork', '--mount-proc'];
  const canUnshare = spawnSync(container[0] as string, [...container.slice(1), 'true']).status === 0;
  test.skipIf(!canUnshare)('works across containers in which both processes have PID 1', async () => {
    const first = await other(...container);
    expect(start(...container)).toEqual({
      status: 1,
      output: expect.stringContaining('another Deck (in another container)'),
    });
    first.stdin.end();
    await once(first, 'exit');
    expect(start(...container)).toEqual({ status: 0, output: '' });
  });
});

describe('startup fails with a clear message and changes nothing', () => {
  const change = (sql: string) => {
    const database = new Database(file);
    database.exec(sql);
    database.close();
  };
  const contents = () =>
    Object.fromEntries(readdirSync(dir).map((name) => [name, readFileSync(path.join(dir, name), 'hex')]));

  function refused(sentence: string, ...words: string[]) {
    const before = contents();
    const { status, output } = start(...words);
    expect(output).toContain(sentence);
    expect(output.trim().split('\n')).toEqual([
      expect.stringMatching(/^deck: /),
      expect.stringMatching(/^deck: .*\p{Script=Han}/u),
    ]);
    expect(status).toBe(1);
    expect(contents()).toEqual(before);
  }

  test('when the file is not a database', () => {
    writeFileSync(file, 'x'.repeat(10_000));
    refused('is damaged');
  });

  test('when a database page is corrupt', () => {
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.fill(0xa5, bytes.length / 2, bytes.length / 2 + 4096));
    refused('is damaged');
  });

  test('when a migration was interrupted', () => {
    change(
      'UPDATE _prisma_migrations SET finished_at = NULL WHERE migration_name = (SELECT max(migration_name) FROM _prisma_migrations)',
    );
    refused('was interrupted');
  });

  test('when a newer Deck created the database', () => {
    change("UPDATE _prisma_migrations SET migration_name = '9999_later' WHERE migration_name LIKE '0002%'");
    refused('was made by a newer Deck (9999_later)');
  });

  test('when the database is empty or missing but the key file exists', () => {
    writeFileSync(path.join(dir, 'key'), 'key');
    truncateSync(file);
    refused('is empty');
    rmSync(file);
    refused('is missing');
  });

  const mounts = ['unshare', '--mount', 'sh', '-c'];
  const canMount = spawnSync('unshare', ['--mount', 'true']).status === 0;
  test.skipIf(!canMount)('when the disk is read-only', () => {
    const readOnly = `mount --bind ${dir} ${dir} && mount -o remount,bind,ro ${dir} && exec "$@"`;
    refused(`cannot write to ${dir} (EROFS)`, ...mounts, readOnly, 'sh');
  });

  test('when the data directory cannot be created', () => {
    const taken = path.join(dir, 'taken');
    writeFileSync(taken, '');
    file = path.join(taken, 'deck.db');
    refused(`cannot write to ${taken}`);
  });
});

test('a failed migration leaves the database unchanged and removes the leftovers of an interrupted one', () => {
  const database = new Database(file);
  database.exec("DELETE FROM _prisma_migrations WHERE migration_name LIKE '0006%'");
  database.exec("DELETE FROM _prisma_migrations WHERE migration_name LIKE '0002%'");
  database.close();
  const before = readFileSync(file);
  // Leftovers of a killed process.
  writeFileSync(`${file}.next`, 'half');
  expect(start()).toEqual({
    status: 1,
    output: expect.stringContaining('could not be migrated and is unchanged'),
  });
  expect(readFileSync(file)).toEqual(before);
  expect(existsSync(`${file}.next`)).toBe(false);
});

test('a migration that an older Deck rolled back is applied again', () => {
  const database = new Database(file);
  database.exec('ALTER TABLE Host DROP COLUMN nodeAddress');
  database.exec(
    "UPDATE _prisma_migrations SET finished_at = NULL, rolled_back_at = started_at WHERE migration_name LIKE '0007%'",
  );
  database.close();
  expect(start()).toEqual({ status: 0, output: expect.stringContaining('applied 0007_node_address') });
  expect(start()).toEqual({ status: 0, output: '' });
});

test('a kill in the middle of a migration leaves the database unchanged, and the next start migrates it', async () => {
  // A later version of Deck, with one more migration.
  const later = path.join(scratch, 'later');
  for (const name of ['server', 'prisma']) cpSync(name, path.join(later, name), { recursive: true });
  symlinkSync(path.resolve('node_modules'), path.join(later, 'node_modules'));
  const migration = path.join(later, 'prisma/migrations/9999_later/migration.sql');
  mkdirSync(path.dirname(migration));
  const slow =
    'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1e9) SELECT max(i) FROM n';
  writeFileSync(migration, `CREATE TABLE Later (i); INSERT INTO Later ${slow};`);
  const args = [path.join(later, 'server/database/migrate.mjs'), file];
  const before = readFileSync(file);

  const child = spawn(process.execPath, args, { stdio: 'inherit' });
  onTestFinished(() => void child.kill('SIGKILL'));
  await expect.poll(() => existsSync(`${file}.next-journal`)).toBe(true);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(readFileSync(file).equals(before)).toBe(true);

  writeFileSync(migration, 'CREATE TABLE Later (i);');
  expect(execFileSync(process.execPath, args, { encoding: 'utf8' })).toContain('applied 9999_later');
  expect(readdirSync(dir).sort()).toEqual(['backups', 'deck.db', 'deck.lock']);
});

test('a migration keeps the writes that a killed Deck left in the WAL', () => {
  const write = `const { default: Database } = await import('libsql');
    const database = new Database(${JSON.stringify(file)});
    database.exec('PRAGMA journal_mode=WAL');
    database.exec('ALTER TABLE Host DROP COLUMN nodeAddress');
    database.exec("DELETE FROM _prisma_migrations WHERE migration_name = '0007_node_address'");
    database.exec("INSERT INTO Setting (key, value, updatedAt) VALUES ('last', '1', 0)");
    process.kill(process.pid, 'SIGKILL');`;
  spawnSync(process.execPath, ['--input-type=module', '-e', write]);
  expect(statSync(`${file}-wal`).size).toBeGreaterThan(0);
  expect(start()).toEqual({
    status: 0,
    output: expect.stringMatching(/^backed up to \S+before-migration\S+\napplied 0007_node_address\n$/),
  });
  const database = new Database(file);
  expect(database.prepare('SELECT key, value FROM Setting').all()).toEqual([{ key: 'last', value: 1 }]);
  database.close();
  expect(start()).toEqual({ status: 0, output: '' });
});

test('a new data directory is accessible only to its owner', () => {
  rmSync(dir, { recursive: true });
  mkdirSync(dir, { mode: 0o755 });
  expect(start().status).toBe(0);
  expect(execFileSync('stat', ['-c', '%a', dir], { encoding: 'utf8' })).toBe('700\n');
});

test.each([
  ['NodeSample', 0],
  ['MetricBlock', 0],
  ['User', 1],
])(
  'the integrity check of a large database skips the metrics: damage in %s exits with %i',
  (table, status) => {
    const database = new Database(file);
    const [{ rootpage }] = database.prepare('SELECT rootpage FROM sqlite_master WHERE name = ?').all([table]);
    database.close();
    writeFileSync(file, readFileSync(file).fill(0xa5, (rootpage - 1) * 4096, rootpage * 4096));
    expect(start().output).toContain('is damaged');
    truncateSync(file, 2 ** 30);
    expect(start().status).toBe(status);
  },
);
