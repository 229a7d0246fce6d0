// @needs hosts=1

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { verifyPassword } from 'better-auth/crypto';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { query } from '@/e2e/compatibility/fixtures';
import { sha256 } from '@/lib/core/hashes/sha256';
import { builtCommand } from '@/lib/testing/built-command';
import { dirForTest } from '@/lib/testing/temp-dir';

const main = await builtCommand();
const password = 'a-first-password-1';
let work: string;
let data: string;

const node = (args: string[], input = '') =>
  new Promise<{ status: number | null; stdout: string; stderr: string }>((resolve) => {
    const env = { PATH: process.env.PATH, HOME: work, NODE_ENV: 'production' as const };
    const child = execFile(process.execPath, args, { cwd: work, env }, (_error, stdout, stderr) =>
      resolve({ status: child.exitCode, stdout, stderr }),
    );
    child.stdin?.end(input);
  });
const createAdmin = (line: string, input = `${password}\n`) =>
  node([main, 'create-admin', '--data', data, ...line.split(' ')], input);
/** The first step of `deck serve`. */
const migrate = () => node([path.join(main, '../../server/database/migrate.mjs'), `${data}/deck.db`]);

beforeEach(() => {
  work = dirForTest('deck-create-admin-');
  data = path.join(work, 'data');
});

test('of two commands that race with the first start, one creates an audited administrator and token', async () => {
  const [start, ...both] = await Promise.all([migrate(), createAdmin('ann'), createAdmin('bob')]);
  expect(start).toMatchObject({ status: 0 });
  const [won, lost] = both.sort((a, b) => Number(a.status) - Number(b.status));
  expect(won).toMatchObject({ status: 0, stdout: expect.stringMatching(/^deck_[\w-]{43}\n$/) });
  expect(lost).toEqual({ status: 1, stdout: '', stderr: expect.stringContaining('already exists') });
  expect(query(data, 'SELECT role FROM User')).toEqual([{ role: 'administrator' }]);
  expect(query(data, 'SELECT role, hash FROM ApiToken')).toEqual([
    { role: 'administrator', hash: sha256(won.stdout.trim()) },
  ]);
  const [account] = query(data, 'SELECT password FROM Account');
  expect(await verifyPassword({ hash: String(account?.password), password })).toBe(true);
  const userName = expect.stringContaining('create-admin (command line');
  expect(query(data, 'SELECT action, userName, outcome FROM AuditEntry ORDER BY id')).toEqual([
    { action: 'user.create-first', userName, outcome: 'ok' },
    { action: 'api-token.create', userName, outcome: 'ok' },
    { action: 'user.create-first', userName, outcome: 'refused' },
  ]);
});

test('beside a running Deck, bad input leaves no user, and a disabled user still blocks the command', async () => {
  await migrate();
  const code = `import { lockDirectory } from './server/database/lock.mjs';
    lockDirectory(${JSON.stringify(data)}); console.log('up'); process.stdin.resume();`;
  const deck = spawn(process.execPath, ['--input-type=module', '-e', code]);
  onTestFinished(() => void deck.kill());
  await once(deck.stdout, 'data');

  expect(await createAdmin('ann', 'short')).toMatchObject({ status: 1, stdout: '' });
  expect(await createAdmin('ann --name (x)')).toMatchObject({ status: 1, stdout: '' });
  expect(await createAdmin(`ann ${password}`)).toMatchObject({
    status: 2,
    stderr: expect.not.stringContaining(password),
  });
  expect(await createAdmin('ann --name two\nlines')).toMatchObject({ status: 2, stdout: '' });
  writeFileSync(`${work}/password`, password);
  expect(await createAdmin('ann --password-file password --days 1', '')).toMatchObject({ status: 0 });
  query(data, 'UPDATE User SET disabledAt = createdAt RETURNING id');
  expect(await createAdmin('bob')).toMatchObject({ status: 1, stdout: '' });
});

test('a lost database is not replaced by an empty one', async () => {
  data = work;
  writeFileSync(`${data}/key`, 'x');
  expect(await createAdmin('ann')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('is missing'),
  });
  expect(existsSync(`${data}/deck.db`)).toBe(false);
});
