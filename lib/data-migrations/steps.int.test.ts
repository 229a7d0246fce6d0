// @needs hosts=0
import { beforeEach, expect, test } from 'vitest';
import { queueFollowUps } from '@/lib/alerts/delivery/follow-ups';
import { dataRecords, saveDataRecord } from '@/lib/cluster/records/node-data';
import { probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { db } from '@/lib/platform/db/client';
import { causesOf } from '@/lib/runs/causes';
import { isCrashLoop } from '@/lib/state/streaks';
import { isAbsent } from '@/lib/table-backups/restore-points/examine';
import { pinReason } from '@/lib/table-backups/restore-points/pin-note';
import { getPoint } from '@/lib/table-backups/restore-points/store';
import { newPoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dataMigrations } from './steps';

withDatabase();

let clusterId: string;
beforeEach(async () => {
  clusterId = await newCluster();
});

/** Twice, as after a crash. */
async function migrate(name: string): Promise<void> {
  await dataMigrations[name]();
  await dataMigrations[name]();
}

async function pointWith(data: object): Promise<string> {
  const id = await newPoint(clusterId, null, new Date());
  await db().restorePoint.update({ where: { id }, data });
  return id;
}

test.each([
  ['during a drop is that drop’s', 0, 'Holds the data before 2026-01-01 that was dropped from dfs://a.'],
  ['after a drop is an ordinary one', 60_000, 'Pinned by ada without a reason.'],
])('a pin without a note that was made %s', async (_, later, expected) => {
  const id = await pointWith({ pinned: true });
  const at = Date.UTC(2026, 0, 2);
  const args = { database: 'dfs://a', before: '2026-01-01' };
  const plan = planOf({ steps: [{ key: 'drop', action: 'drop-partitions', args }] });
  const times = { createdAt: new Date(at), endedAt: new Date(at + 10_000) };
  const run = { clusterId, kind: 'drop-partitions', status: 'succeeded', requestedBy: 'ada' };
  await db().run.create({ data: { ...run, ...times, plan } });
  const entry = { action: 'restore-point.pin', objectId: clusterId, userName: 'ada', outcome: 'ok' };
  await db().auditEntry.create({ data: { ...entry, at: new Date(at + 5 + later), details: { point: id } } });
  await migrate('pin-notes');
  expect(pinReason(await getPoint(clusterId, id))?.en).toBe(expected);
});

test.each([
  [{ seen: '/backups/points/p1/manifest.json: not found' }, true],
  [{ seen: 'manifest.json: FAILED' }, false],
  [{ seen: 'manifest.json: not found', notFound: false }, false],
])('the damage %o is an absence: %s', async (stored, expected) => {
  const id = await pointWith({ status: 'damaged', damage: { at: 1, files: [], databases: null, ...stored } });
  await migrate('restore-point-damage');
  expect(isAbsent((await getPoint(clusterId, id)).damage)).toBe(expected);
});

test('damage without details affects the whole restore point', async () => {
  const id = await pointWith({ status: 'damaged' });
  await migrate('restore-point-damage');
  expect((await getPoint(clusterId, id)).damage).toMatchObject({ files: ['data/'], databases: null });
});

test('failed starts that were stored as text are grouped by their cause', async () => {
  const endings = [
    'it exited. Missing: a.so.',
    'it never appeared. Missing: a.so.',
    'it exited. No licence.',
  ];
  const create = endings.map((how, position) => ({
    key: `s${position}`,
    position,
    stageKey: 'start',
    status: 'failed',
    error: { code: 'START-EXITED', text: { en: `dn${position} on 10.0.0.1 did not start: ${how}`, zh: '' } },
  }));
  const run = { clusterId, kind: 'start', status: 'failed', plan: {}, requestedBy: 'ada' };
  const { id: runId } = await db().run.create({ data: { ...run, steps: { create } } });
  await migrate('start-causes');
  const steps = await db().runStep.findMany({ where: { runId }, orderBy: { position: 'asc' } });
  const causes = causesOf(steps.map((step) => ({ ...step, title: { en: 'Start', zh: '' } })));
  expect(causes.map((cause) => cause.steps.map(({ key }) => key))).toEqual([['s0', 's1'], ['s2']]);
});

test('a streak without a count of exits is judged by its latest failure', async () => {
  const streak = { since: 0, failures: 3, failedAt: 0, longestMs: 0, quietMs: 0 };
  const nodes = [
    { ...streak, alias: 'crashed', hasExited: true },
    { ...streak, alias: 'stalled', hasExited: false },
    { ...streak, alias: 'counted', hasExited: true, exits: 1 },
  ];
  await saveProbeNote(clusterId, 'memory', { at: 0, nodes });
  await migrate('streak-exits');
  expect((await probeNote(clusterId, 'memory'))?.nodes.map(isCrashLoop)).toEqual([true, false, false]);
});

test('a cold volume becomes essential if it had files', async () => {
  const dir = (parameter: string, files: unknown[]) => ({
    parameter,
    path: `/${parameter}${files.length}`,
    essential: false,
    contents: { id: '1', files },
  });
  const files = [['a', 1, 1]];
  const directories = [dir('coldVolumes', files), dir('coldVolumes', []), dir('redoLogDir', files)];
  await saveDataRecord(clusterId, { alias: 'dn1', hostId: 'h1', directories });
  await migrate('cold-volumes');
  const [record] = await dataRecords(clusterId);
  expect(record.directories.map(({ essential }) => essential)).toEqual([true, false, false]);
});

test('an alert that its cause’s message covered is not sent again, unlike one that was dropped', async () => {
  const now = new Date();
  const config = { url: 'http://127.0.0.1:1/' };
  const channel = await db().alertChannel.create({ data: { name: 'on-call', kind: 'webhook', config } });
  const alert = { clusterId, rule: 'node-down', severity: 'critical', message: { en: '', zh: '' } };
  for (const event of ['covered', 'raised']) {
    const deliveries = { create: { channelId: channel.id, event, givenUpAt: now } };
    await db().alert.create({ data: { ...alert, id: event, subject: event, deliveries } });
  }
  await migrate('covered-alerts');
  await queueFollowUps(now);
  expect(await db().alertDelivery.findMany({ where: { givenUpAt: null } })).toMatchObject([
    { alertId: 'raised' },
  ]);
});
