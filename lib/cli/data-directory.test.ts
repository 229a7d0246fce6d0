import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { builtCommand } from '@/lib/testing/built-command';
import { dirForTest } from '@/lib/testing/temp-dir';
import { dataDirectory } from './data-directory';

vi.mock('./installation', () => ({ isBuilt: true, installDir: '/opt/deck' }));

const main = await builtCommand();
afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['/srv/xdg', '', undefined, '/srv/xdg/dolphindb-deck'],
  ['', '', undefined, `${homedir()}/.local/share/dolphindb-deck`],
  ['share', '/srv/deck', undefined, '/srv/deck'],
  ['share', '', '/srv/deck', '/srv/deck'],
])('XDG_DATA_HOME=%s, DECK_DATA=%s and --data %s mean %s', (base, variable, data, expected) => {
  vi.stubEnv('XDG_DATA_HOME', base);
  vi.stubEnv('DECK_DATA', variable);
  expect(dataDirectory({ data })).toBe(expected);
});

test.each([
  'serve',
  'create-admin alice',
  'reset-password alice',
  'reset-two-factor alice',
  'approval-off prod --reason test',
  'backup',
  'restore deck.zip',
  'confirm-key',
  'rotate-key',
  'copy-database',
])('deck %s refuses a relative XDG_DATA_HOME, and creates nothing', (line) => {
  const cwd = dirForTest('deck-data-');
  mkdirSync(`${cwd}/share`);
  writeFileSync(`${cwd}/deck.zip`, '');
  const { status, stderr } = spawnSync(process.execPath, [main, ...line.split(' ')], {
    cwd,
    env: {
      NODE_ENV: 'production',
      HOME: cwd,
      XDG_DATA_HOME: 'share',
      ...(line === 'copy-database' && { DECK_DATABASE_URL: 'postgresql://127.0.0.1:1/deck' }),
    },
    input: 'correct-horse-9\n',
    encoding: 'utf8',
  });
  expect(stderr).toMatch(/XDG_DATA_HOME is a relative path.*Set DECK_DATA/);
  expect(stderr).toContain(`${cwd}/share/dolphindb-deck`);
  expect(status).toBe(2);
  expect(readdirSync(cwd, { recursive: true }).sort()).toEqual(['deck.zip', 'share']);
});
