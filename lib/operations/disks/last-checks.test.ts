import { existsSync, mkdirSync, utimesSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as processes from '@/lib/cluster/installations/process/processes';
import * as leader from '@/lib/cluster/installations/sessions/controllers';
import * as sessions from '@/lib/cluster/installations/sessions/login-session';
import * as accounts from '@/lib/cluster/records/console-account';
import { asideOf, stagingOf } from '@/lib/cluster/storage/move';
import * as tasks from '@/lib/protocols/dolphindb/chunks';
import * as volumes from '@/lib/protocols/dolphindb/volumes';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { ledArgs, nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { balanceChunks } from './balance';
import { moveFiles } from './move-files';

afterEach(() => void vi.restoreAllMocks());

const node = nodeArgs('d1');

test.each([
  ['/b/x', 'done'],
  ['/a/x', 'DISK-BALANCE-LEFT'],
])('if a chunk of /a is in %s afterwards, a balance ends with %s', async (path, code) => {
  vi.spyOn(leader, 'onLeaderInRun').mockImplementation((_ctx, _id, _all, work) => work({}));
  vi.spyOn(accounts, 'consoleAccount').mockResolvedValue({});
  vi.spyOn(tasks, 'recoveryTasks').mockResolvedValue(0);
  vi.spyOn(tasks, 'recoveryFailures').mockResolvedValue([]);
  vi.spyOn(volumes, 'balanceWithinNode').mockResolvedValue([{ id: 'x' }]);
  vi.spyOn(sessions, 'onNode')
    .mockResolvedValueOnce(new Map([['x', { path: '/a/x' }]]))
    .mockResolvedValue(new Map([['x', { path }]]));
  expect(await outcome(balanceChunks.apply(atOnce(), { ...ledArgs(), node }))).toBe(code);
});

test.each([
  ['nothing', 'done'],
  ['a file', 'DISK-HALF-SWITCHED'],
])('if the node wrote %s after an interrupted switch, a resume ends with %s', async (_, code) => {
  vi.spyOn(processes, 'processOf').mockResolvedValue(undefined);
  const root = dirForTest('deck-switch-');
  const piece = { from: `${root}/a`, named: `${root}/a`, to: `${root}/b`, except: [], links: 'directory' };
  mkdirSync(piece.to);
  for (const dir of [asideOf('1', piece), stagingOf('1', piece)]) put(`${dir}/old`, 'rows');
  if (code !== 'done') {
    put(`${piece.from}/new`, 'rows');
    // Files that are written together may get the same time.
    utimesSync(`${piece.from}/new`, new Date('2037-01-01'), new Date('2037-01-01'));
  }
  expect(await outcome(moveFiles.apply(atOnce(), { id: '1', node, pieces: [piece] }))).toBe(code);
  expect(existsSync(`${piece.to}/old`)).toBe(code === 'done');
});
