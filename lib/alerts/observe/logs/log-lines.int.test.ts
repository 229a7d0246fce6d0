// @needs hosts=0
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { observe } from '@/lib/alerts/checks/judge';
import { standardRule } from '@/lib/alerts/checks/list';
import { datedHits } from '@/lib/alerts/incidents/log-troubles';
import { evaluate } from '@/lib/alerts/rules/evaluate';
import { stampOf } from '@/lib/monitoring/logs/format';
import { HostLogReader } from '@/lib/monitoring/logs/host-reader';
import { db } from '@/lib/platform/db/client';
import { node, scene, status } from '@/lib/testing/alerts/observations';
import { localHost } from '@/lib/testing/local-host';
import { MemoryLog } from '@/lib/testing/logs';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { logScanOf, sampleLogLines } from './log-lines';
import { withLogSources } from './log-sources';

vi.mock('./log-sources', () => ({ withLogSources: vi.fn() }));
vi.mock('../failed-jobs', () => ({ requireAccount: async () => {} }));
vi.mock('@/lib/monitoring/logs/clean', () => ({ lineCleaner: async () => String }));
vi.mock('@/lib/cluster/records/resolve-nodes', () => ({ resolveNodes: async () => [{ alias: 'dn1' }] }));

const clock = { zoneMinutes: 480, aheadMs: -200_000 };
const rules = [standardRule('log-line')];
const minute = (count: number): number => Date.parse('2030-01-15T00:00Z') + count * 60_000;
const date = (count: number): Date => new Date(minute(count));
const OOM = 'Out of memory';
let clusterId: string;
let path: string;

const write = (text: string, ...minutes: number[]): void =>
  appendFileSync(path, minutes.map((at) => `${stampOf(minute(at), clock)}000 <ERROR> :${text}\n`).join(''));

async function readAt(at: number, runningSince = 0) {
  vi.setSystemTime(minute(at));
  await sampleLogLines([clusterId]);
  expect((await logScanOf(clusterId))?.unread).toEqual([]);
  const nodes = [node('dn1', { since: minute(runningSince) })];
  return observe(scene(status(nodes), { now: minute(at) }, { logHits: await datedHits(clusterId) }), rules);
}

const run = (kind: string, status: string, from: number, to?: number, attempt = 1) =>
  db().run.create({
    data: {
      clusterId,
      kind,
      status,
      attempt,
      plan: {},
      requestedBy: 'anna',
      createdAt: date(from),
      startedAt: date(from),
      endedAt: to ? date(to) : null,
    },
  });

const outage = (subject: string, from: number, to: number) =>
  db().alert.create({
    data: {
      clusterId,
      rule: 'node-down',
      subject,
      severity: 'critical',
      message: {},
      raisedAt: date(from),
      clearedAt: date(to),
    },
  });

withDatabase();
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  clusterId = await newCluster();
  path = `${dirForTest('deck-log-')}/node.log`;
  const log = { named: new HostLogReader(localHost(), path), renamed: async () => undefined };
  vi.mocked(withLogSources).mockImplementation((_cluster, _node, work) =>
    work({ server: new MemoryLog(readFileSync(path)), onHost: (search) => search(log) }, async () => clock),
  );
  write('first', -5000);
  await readAt(0);
});
afterEach(async () => {
  vi.useRealTimers();
  await db().logPattern.updateMany({ data: { updatedBy: '' } });
});

test('a line is dated on Deck’s clock by when it was written, and expires from then', async () => {
  write(OOM, 5);
  expect(await readAt(600)).toMatchObject([{ at: minute(5), severity: 'warning' }]);
  expect(await readAt(6 + 24 * 60)).toEqual([]);
});

test('a new line with an impossible time, or none, is dated between the two readings', async () => {
  write(OOM, -3000);
  expect(await readAt(1)).toMatchObject([{ at: minute(0) }]);
  write(OOM, 3000);
  expect(await readAt(2)).toMatchObject([{ at: minute(2) }]);
  appendFileSync(path, 'std::bad_alloc\n');
  expect(await readAt(3)).toMatchObject([{ at: minute(3), severity: 'warning' }]);
});

test('old lines in a replaced file stay old', async () => {
  writeFileSync(path, '');
  write(OOM, -3000);
  expect(await readAt(1)).toEqual([]);
});

test('the third out-of-memory line in five minutes makes the open warning critical', async () => {
  write(OOM, 1, 5, 9);
  const first = evaluate(await readAt(9), rules, new Map(), minute(9));
  expect(first.events).toMatchObject([{ type: 'raise', severity: 'warning', at: minute(9) }]);
  write(OOM, 10);
  expect(evaluate(await readAt(10), rules, first.memory, minute(10)).events).toMatchObject([
    { type: 'change', severity: 'critical', isWorse: true },
  ]);
});

test('an edited pattern keeps its severity for a single line', async () => {
  await db().logPattern.update({ where: { id: 'out-of-memory' }, data: { updatedBy: 'anna' } });
  write(OOM, 1);
  expect(await readAt(2)).toMatchObject([{ severity: 'critical' }]);
});

test('a failed upgrade’s lines raise nothing during or after its rollback', async () => {
  await run('upgrade', 'failed', 1, 3);
  const { id } = await run('upgrade-rollback', 'running', 60);
  write(OOM, 2, 58, 59, 60);
  expect(await readAt(62, 61)).toMatchObject([{ state: 'between' }]);
  await db().run.update({ where: { id }, data: { status: 'succeeded', endedAt: date(63) } });
  expect(await readAt(63, 61)).toEqual([]);
  write(OOM, 64);
  expect(await readAt(65, 61)).toMatchObject([{ state: 'bad', severity: 'warning' }]);
});

test('a flood during a resumed run does not hide a later line', async () => {
  await run('restart', 'succeeded', 1, 7, 2);
  const flood = (from: number): number[] => Array.from({ length: 6000 }, (_, n) => from + n / 6000);
  write(OOM, ...flood(2));
  expect(await readAt(3)).toEqual([]);
  write(OOM, ...flood(4), 8);
  expect(await readAt(9)).toMatchObject([{ at: minute(8), severity: 'warning' }]);
});

test('a sound run, a failure long before and another node’s outage excuse nothing', async () => {
  await run('configure', 'failed', 1, 2);
  await run('restart', 'succeeded', 99, 101);
  await outage('dn2', 99, 101);
  write(OOM, 100);
  expect(await readAt(102, 101)).toMatchObject([{ state: 'bad' }]);
});

test('after the node’s outage, only a user’s own pattern reports its lines', async () => {
  await db().logPattern.create({
    data: { clusterId, name: 'Gap', text: 'gap', isRegex: false, severity: 'info', enabled: true },
  });
  await outage('dn1', 2, 5);
  write(`gap: ${OOM}`, 1);
  expect(await readAt(6)).toMatchObject([{ subject: 'dn1 gap' }]);
});

test('a hit that an older version stored is kept', async () => {
  clusterId = await newCluster();
  const { text } = await db().logPattern.findUniqueOrThrow({ where: { id: 'out-of-memory' } });
  const hit = { alias: 'dn1', pattern: text, name: { en: OOM, zh: OOM }, severity: 'critical', line: OOM };
  await db().logWatch.create({ data: { clusterId, state: { read: {}, hits: [{ ...hit, at: minute(1) }] } } });
  expect(await readAt(2)).toMatchObject([{ at: minute(1), severity: 'critical' }]);
});
