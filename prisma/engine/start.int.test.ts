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
  truncateSync,
  writeFileSync,
} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import Database from 'libsql';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';

let scratch: string;
let template: string;
let dir: string;
let file: string;
let made = 0;

const prefix = (words: string[]) => [...words, process.execPath, 'prisma/engine/migrate.mjs', file];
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
  execFileSync(process.execPath, ['prisma/engine/migrate.mjs', path.join(template, 'deck.db')]);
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
    const code = `import { lockDirectory } from './prisma/engine/lock.mjs'; lockDirectory(${JSON.stringify(dir)}); console.log('locked'); process.stdin.resume();`;
    const [command = '', ...args] = [...before, process.execPath, '--input-type=module', '-e', code];
    const child = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    await once(child.stdout, 'data');
    return child;
  }

  test('refuses a second Deck by name, and ends with the first however that ends', async () => {
    const first = await other();
    expect(start()).toEqual({
      status: 1,
      output: expect.stringContaining(`another Deck (process ${first.pid}) uses ${dir}.`),
    });
    first.kill('SIGKILL');
    await once(first, 'exit');
    expect(start()).toEqual({ status: 0, output: '' });
  });

  test('does not believe process numbers that an earlier version has left', () => {
    writeFileSync(path.join(dir, 'deck.lock'), `${process.pid}\n1\n`);
    expect(start()).toEqual({ status: 0, output: '' });
    // Other users have no access to anything in the directory.
    expect(statSync(path.join(dir, 'deck.lock')).mode & 0o077).toBe(0);
  });

  const container = ['unshare', '--pid', '--fork', '--mount-proc'];
  const canUnshare = spawnSync(container[0] as string, [...container.slice(1), 'true']).status === 0;
  test.skipIf(!canUnshare)('holds between containers, where both are process 1', async () => {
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

describe('a start that cannot go well says why in a sentence, and changes nothing', () => {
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

  test('no database at all in the file', () => {
    writeFileSync(file, 'x'.repeat(10_000));
    refused('is damaged');
  });

  test('a page in the middle that is broken', () => {
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.fill(0xa5, bytes.length / 2, bytes.length / 2 + 4096));
    refused('is damaged');
  });

  test('a migration that was cut off', () => {
    change(
      'UPDATE _prisma_migrations SET finished_at = NULL WHERE migration_name = (SELECT max(migration_name) FROM _prisma_migrations)',
    );
    refused('was interrupted');
  });

  test('a newer version has made it', () => {
    change("UPDATE _prisma_migrations SET migration_name = '9999_later' WHERE migration_name LIKE '0002%'");
    refused('was made by a newer Deck (9999_later)');
  });

  test('it was emptied, or is gone, beside the key that Deck has made', () => {
    writeFileSync(path.join(dir, 'key'), 'key');
    truncateSync(file);
    refused('is empty');
    rmSync(file);
    refused('is missing');
  });

  const mounts = ['unshare', '--mount', 'sh', '-c'];
  const canMount = spawnSync('unshare', ['--mount', 'true']).status === 0;
  test.skipIf(!canMount)('the disk is read-only', () => {
    const readOnly = `mount --bind ${dir} ${dir} && mount -o remount,bind,ro ${dir} && exec "$@"`;
    refused(`cannot write to ${dir} (EROFS)`, ...mounts, readOnly, 'sh');
  });

  test('no directory can be made there', () => {
    const taken = path.join(dir, 'taken');
    writeFileSync(taken, '');
    file = path.join(taken, 'deck.db');
    refused(`cannot write to ${taken}`);
  });
});

test('a migration that fails or is cut off leaves the database as it was', () => {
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

test('a database is migrated with all that its last Deck has written, however that ended', () => {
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

test('a new data directory is for its user alone', () => {
  rmSync(dir, { recursive: true });
  mkdirSync(dir, { mode: 0o755 });
  expect(start().status).toBe(0);
  expect(execFileSync('stat', ['-c', '%a', dir], { encoding: 'utf8' })).toBe('700\n');
});

test.each([
  ['NodeSample', 0],
  ['User', 1],
])('a large database is checked except for its metrics: damage in %s exits with %i', (table, status) => {
  const database = new Database(file);
  const [{ rootpage }] = database.prepare('SELECT rootpage FROM sqlite_master WHERE name = ?').all([table]);
  database.close();
  writeFileSync(file, readFileSync(file).fill(0xa5, (rootpage - 1) * 4096, rootpage * 4096));
  expect(start().output).toContain('is damaged');
  truncateSync(file, 2 ** 30);
  expect(start().status).toBe(status);
});
