import { expect, test } from 'vitest';
import { leftBehind, parseSession } from './outside-session';

test.each([
  ['SessionUser=ddb\nKillUserProcesses=no', false],
  ['SessionUser=ddb\nKillUserProcesses=yes', true],
  ['CGROUP /system.slice/ssh.service', false],
  ['CGROUP /system.slice/system-sshd.slice/sshd@3-10.0.0.80:22.service', true],
])('with %s, killed at logout: %s', (settings, kills) => {
  expect(parseSession(`USER ddb\n${settings}`).kills).toBe(kills);
});

test('only what a start command detached leaves the session, not sshd or older processes', () => {
  const row = (pid: number, parent: number, startedAt: number, cgroup = '/s') => ({
    pid,
    parent,
    startedAt,
    cgroup,
  });
  const table = [
    row(2, 1, 1),
    row(3, 2, 20),
    row(4, 1, 5),
    row(5, 1, 10),
    row(6, 5, 11),
    row(7, 1, 12, '/t'),
  ];
  expect(leftBehind(table, '/s', 10)).toEqual([5, 6]);
});
