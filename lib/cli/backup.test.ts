import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { unpackRelease } from '@/e2e/compatibility/fixtures';
import { builtCommand } from '@/lib/testing/built-command';
import { dirForFile } from '@/lib/testing/temp-dir';

const main = await builtCommand();
const data = dirForFile('deck-data-');
const work = dirForFile('deck-backup-');
unpackRelease('0582a1a', data);

const backup = (...words: string[]) =>
  spawnSync(process.execPath, [main, 'backup', ...words], {
    cwd: work,
    encoding: 'utf8',
    env: { PATH: process.env.PATH, HOME: work, NODE_ENV: 'production' },
  });

test('a cluster’s name leads to its table backup, and gets no file unless it is given as a path', () => {
  const refused = { status: 2, stderr: expect.stringContaining('deck backups create market-data') };
  expect(backup('market-data')).toMatchObject(refused);
  expect(backup('market-data', '--data', data)).toMatchObject(refused);
  expect(backup('market-data', '--lang', 'zh').stderr).toContain('没有 Deck 的数据库');
  expect(existsSync(path.join(work, 'market-data'))).toBe(false);
  expect(backup('./market-data', '--data', data).status).toBe(0);
}, 60_000);
