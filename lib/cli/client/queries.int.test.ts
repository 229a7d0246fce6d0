// @needs hosts=0

import { writeFileSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { SshPool } from '@/lib/protocols/ssh/pool';
import { storeTarget } from '@/lib/testing/access/scene';
import { failed, withClient } from '@/lib/testing/client-context';
import { JOB_HEADER, jobLines } from '@/lib/testing/job-log-rows';
import { localHost } from '@/lib/testing/local-host';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForFile } from '@/lib/testing/temp-dir';
import * as asked from '@/lib/workspace/workload/ask-node';
import type { Flags } from '../usage';
import { queries } from './queries';

// No node runs, so Deck reads the files on the "host", which is this machine.
const dir = dirForFile('queries-');
withDatabase();
const client = withClient();
/** The nodes report a zone that no host has. */
const ZONE_MS = 7.5 * 3_600_000;
const ago = (minutes: number, tookMs: number, more = {}) => {
  const end = Date.now() + ZONE_MS - minutes * 60_000;
  return { start: end - tookMs, end, ...more };
};

beforeAll(async () => {
  await storeTarget('prod', 1);
  await db().host.updateMany({ data: { hostKey: 'accepted' } });
  await db().credential.updateMany({ data: { addresses: '127.0.1.1 127.0.1.2 127.0.1.3' } });
});
beforeEach(() => {
  vi.spyOn(SshPool.prototype, 'get').mockResolvedValue({ ...localHost(), close() {} });
  vi.spyOn(asked, 'runningSettings').mockResolvedValue({
    jobLogFile: `${dir}/<ALIAS>.log`,
    perfMonitoring: '1',
    aheadMs: ZONE_MS,
  });
  vi.spyOn(asked, 'recentQueries').mockRejectedValue(new Error('down'));
  const rows = [
    ago(200, 5),
    ...[100, 90, 80, 70, 65].map((minutes) => ago(minutes, 10)),
    ...[50, 40, 35, 30, 25].map((minutes) => ago(minutes, 3000)),
    ago(20, 60_000, {
      user: 'e\x1b[2Jve',
      text: 'select f(password="Hunter-22") from t where a == "ACME"',
      error: 'No ACME',
    }),
    ago(10, 5, { user: 'admin', text: 'exec [4] count(*) as deckProbe from ticks' }),
  ];
  writeFileSync(`${dir}/datanode1.log`, `${JOB_HEADER}${jobLines(rows)}garbage\n`);
  for (const node of ['datanode2', 'datanode3', 'computenode1', 'computenode2', 'computenode3'])
    writeFileSync(`${dir}/${node}.log`, JOB_HEADER);
});
afterEach(() => void vi.restoreAllMocks());

async function run(flags: Flags, role: RoleName = 'operator') {
  const context = client(flags, role);
  return { code: await queries('prod', context), text: context.stdout.join('\n') };
}

test('an operator sees what is new or slower, with masked examples', async () => {
  const { code, text } = await run({ since: '1h' });
  expect(text).toMatch(/^1 +1 .* 1 +new +select f\(/m);
  expect(text).toMatch(/^2 +5 +15\.0 s .* slower \(was 10 ms\) +select px from ticks/m);
  expect(text).toContain('Error: No ACME');
  expect(text).toContain('datanode1: Deck could not read 1 line');
  expect(text).toContain('own queries are not shown (1)');
  for (const hidden of ['Hunter-22', '\x1b', 'deckProbe']) expect(text).not.toContain(hidden);
  expect(code).toBe(0);
  expect((await run({ since: '45m', until: '22m', by: 'user' })).text).toMatch(/^1 +4 .* mei$/m);
});

test('a log without failures is not reported as zero failures', async () => {
  const { text } = await run({ since: '45m', until: '22m' });
  expect(text).toMatch(/^1 +4 .* – .*select px from ticks/m);
  expect(text).toContain('may leave failed queries out');
  expect(text).not.toContain('0 failed');
  expect((await run({ since: '1h' })).text).toContain('in total, 1 failed');
});

test('a viewer gets only shapes, from the command and from the API', async () => {
  const answer = await client({}, 'viewer').api.get('/clusters/prod/queries?since=1h');
  expect(answer).toMatchObject({ totals: { count: 6, failures: 1 }, before: { count: 5 }, hidden: 1 });
  for (const text of [JSON.stringify(answer), (await run({}, 'viewer')).text]) {
    expect(text).toContain('from ticks');
    expect(text).not.toMatch(/ACME|Hunter|example/);
  }
});

test('a path that leads to another file gives nothing away, and the answer says that it is incomplete', async () => {
  writeFileSync(`${dir}/datanode2.log`, 'a private line\n');
  const { code, text } = await run({});
  expect(text).toContain('Incomplete: queries of datanode2 may be missing.');
  expect(text).not.toMatch(/private| new /);
  expect(code).toBe(1);
});

test('a host that is down is named, and the others still answer', async () => {
  vi.mocked(SshPool.prototype.get).mockImplementation(async ({ address }) => {
    if (address === '127.0.1.3') throw new AppError('SSH-TIMEOUT', { en: 'No route.', zh: '无路由。' });
    return { ...localHost(), close() {} };
  });
  const { code, text } = await run({});
  expect(text).toContain('6 queries');
  expect(text).toContain('datanode3: No route.');
  expect(code).toBe(1);
});

test('a bad period is rejected', async () => {
  for (const since of ['soon', '2026-02-30', '5'])
    await expect(run({ since })).rejects.toThrow('--since must be');
  for (const flags of [
    { since: '8d' },
    { since: '0m' },
    { since: '1h', until: '2h' },
    { since: '2999-01-01' },
  ])
    await expect(run(flags)).rejects.toMatchObject({ ...failed('INVALID', '7 days'), exitCode: 2 });
  for (const query of ['since=1h&from=1700000000000', 'from=yesterday', 'from=1700000000&to=1700003600'])
    await expect(client().api.get(`/clusters/prod/queries?${query}`)).rejects.toMatchObject(
      failed('INVALID'),
    );
});
