// @needs hosts=0
import { describe, expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { commandFailed } from '@/lib/protocols/ssh/errors';
import type { ExecOptions, ExecResult, HostConnection } from '@/lib/protocols/ssh/types';
import { outcome } from '@/lib/testing/outcome';
import { listedTwice } from '../listed-twice';
import { checkConnectivity } from './connectivity';
import { applyFix, type FixArgs } from './fix';

/** Returns a connection that runs nothing. */
const responding = (respond: (command: string, how: ExecOptions) => Partial<ExecResult>) =>
  ({
    address: 'h1',
    exec: async (command: string, how: ExecOptions) => ({ stdout: '', stderr: '', ...respond(command, how) }),
  }) as HostConnection;

describe('an automatic fix', () => {
  const install = { installDir: '/opt/ddb' };
  const backups = { backupDirs: ['/b/1', '/b/2'] };

  test.each<[string, string, FixArgs, { exit?: number; closed?: string }, string, number]>([
    ['succeeds', 'create-install-dir', install, {}, 'done', 1],
    ['must exist', 'reboot', install, {}, 'HOST-FIX-UNKNOWN', 0],
    ['takes no path with “..”', 'create-install-dir', { installDir: '/opt/..' }, {}, 'HOST-FIX-ARGS', 0],
    ['fails with its command', 'create-install-dir', install, { exit: 83 }, 'HOST-FIX-FAILED', 1],
    ['fails if a parent is closed', 'create-install-dir', install, { closed: '/opt' }, 'HOST-FIX-FAILED', 1],
    ['creates each backup directory', 'create-backup-dir', backups, {}, 'done', 2],
    [
      'tries each backup directory, then fails',
      'create-backup-dir',
      backups,
      { exit: 1 },
      'HOST-FIX-FAILED',
      2,
    ],
  ])('%s', async (_, fix, args, { exit, closed = '' }, expected, commandsAsRoot) => {
    let asRoot = 0;
    const missing = backups.backupDirs.map((path) => `dir\t${path}\tno\tno\t${path}\t/\tno`).join('\n');
    const conn = responding((command, { root }) => {
      if (root) asRoot++;
      if (root && exit) throw commandFailed('h1', fix, `exit ${exit}`, exit, '');
      if (command === 'id -un') return { stdout: 'ddb' };
      return { stdout: command.includes('deck_dir') ? missing : closed };
    });
    expect(await outcome(applyFix(conn, fix, args))).toBe(expected);
    expect(asRoot).toBe(commandsAsRoot);
  });
});

test.each([
  [false, 'done'],
  [true, 'SSH-CANCELLED'],
])('a connectivity check with cancelled = %s ends with %s', async (cancelled, expected) => {
  const conn = responding((_, { label }) => ({ cancelled: cancelled && label === 'reach other hosts' }));
  const checking = checkConnectivity(
    [{ hostId: 'h1', address: 'h1', conn }],
    [{ address: 'h2', port: 8848 }],
  );
  expect(await outcome(checking)).toBe(expected);
});

test.each([
  ['clones with their own addresses are two hosts', (id: string) => id, []],
  ['one machine under two names is an error', () => 'h1', ['H-NET-05']],
])('%s', async (_, addressOf, rules) => {
  const identity = (id: string) =>
    responding(() => ({ stdout: `${'0'.repeat(36)}\nnet:[1]\n${addressOf(id)}` }));
  const findings = await listedTwice(
    [{ id: 'h2', address: 'h2' }],
    [{ id: 'h1', address: 'h1' }],
    (id, work) => work(identity(id)),
  );
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});
