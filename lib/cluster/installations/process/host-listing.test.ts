import { expect, test } from 'vitest';
import { askingOnce } from '@/lib/core/async/answers';
import { asInReviews } from '@/lib/testing/kept-answers';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { viewHost } from '../launch/inspect';
import { withListing } from './host-listing';
import { parseScan } from './process-scan';
import { scanProcesses } from './processes';

test('a review lists a host’s processes once, whatever the installation or check', async () => {
  const base = localContext();
  const sent: string[] = [];
  const conn = asInReviews({
    ...base.conn,
    exec(command, how) {
      sent.push(command);
      return base.conn.exec(command, how);
    },
  });
  const ctx = { ...base, conn };
  const one = nodeOf('a', 'agent', '/opt/one');
  const other = nodeOf('c', 'controller', '/opt/other');
  await askingOnce(async () => {
    expect((await scanProcesses(ctx, one)).binary).toBe('/opt/one/server/dolphindb');
    expect((await scanProcesses(ctx, other)).binary).toBe('/opt/other/server/dolphindb');
    expect((await viewHost(ctx, one)).table.map(({ pid }) => pid)).toContain(process.pid);
  });
  expect(sent.filter((command) => command.includes('UPTIME'))).toHaveLength(1);
  sent.length = 0;
  await scanProcesses(ctx, one);
  expect(sent, 'outside a review, a scan takes one command').toHaveLength(1);
});

test('a process is as old as it is now, not as it was in the shared listing', async () => {
  const stdout = `/proc/7/cmdline:dolphindb\0\n/proc/7/stat:7 (dolphindb) S ${'0 '.repeat(18)}9000\nUPTIME 100.00\n`;
  const answer = { stdout, stderr: '', exitCode: 0, signal: null, timedOut: false, cancelled: false };
  const output = await askingOnce(() => withListing(async () => ({ ...answer, ageMs: 5000 }), []));
  expect(parseScan(output).processes).toMatchObject([{ pid: 7, ageMs: 15_000 }]);
});
