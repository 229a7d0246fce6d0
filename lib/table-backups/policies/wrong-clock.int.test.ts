// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readFacts } from '@/lib/alerts/facts';
import { pruneAlerts } from '@/lib/alerts/incidents/store';
import { AppError } from '@/lib/core/errors/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { createDueReports } from '@/lib/health/reports/create';
import { saveReportSchedule, scheduleOf } from '@/lib/health/reports/schedule';
import { pruneReports } from '@/lib/health/reports/store';
import { clockHold, sampleClocks } from '@/lib/inventory/hosts/clocks';
import { tooMany } from '@/lib/operations/metadata-backup/disposal';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { dueClusters, storeBackupSettings } from '@/lib/operations/metadata-backup/settings';
import { noteHostTime } from '@/lib/operations/metadata-backup/surplus';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { applyRetention } from '@/lib/table-backups/backup/delete';
import { pruneTarget } from '@/lib/table-backups/offsite/copy-actions';
import { newestPoint } from '@/lib/table-backups/restore/drill-report';
import { getPolicy, pointsOf } from '@/lib/table-backups/restore-points/store';
import { reports, scene, status } from '@/lib/testing/alerts/observations';
import { setHostTime } from '@/lib/testing/clock';
import { newPoint } from '@/lib/testing/restore-point-files';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { newPolicy } from '@/lib/testing/table-backups';
import { recomputeSchedules } from './recompute';

const DAY = 86_400_000;
const NOW = Date.parse('2030-03-20T12:00Z');
const anna = { userName: 'anna' };
let clusterId: string;
let hosts = 0;

const day = (days: number) => new Date(NOW + days * DAY);
const setDeck = (days: number) => vi.setSystemTime(day(days));
const newRun = (kind: string) =>
  db().run.create({
    data: { clusterId, kind, status: 'succeeded', plan: {}, requestedBy: 'schedule', createdAt: new Date() },
  });
const alerts = async (kind: 'clock-skew' | 'backup-unverified') =>
  reports(kind, scene(status([]), { now: Date.now() }, await readFacts(clusterId, Date.now())));

withDatabase();
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: NOW });
  setHostTime(() => NOW);
  await db().cluster.deleteMany();
  // A host that has never been measured, as after a restart of Deck.
  const spec = defaultHaSpec([{ name: 'P1', address: `127.0.0.${++hosts + 4}` }]);
  ({ clusterId } = await storeCluster(spec, { deployedAt: new Date() }));
  await db().host.updateMany({ data: { hostKey: 'pinned' } });
});
afterEach(() => void vi.useRealTimers());

test('deletions wait from the moment of a jump, even if no host answers then', async () => {
  setHostTime(() => undefined);
  expect((await clockHold(clusterId))?.en).toContain('no host reported');
  setHostTime(() => NOW);
  await sampleClocks([clusterId]);
  setHostTime(() => undefined);
  const held: boolean[] = [];
  for (const days of [0, 393, -1, 0.04, 0.05, 0]) {
    setDeck(days);
    held.push(Boolean(await clockHold(clusterId)));
  }
  expect(held).toEqual([false, true, true, false, true, false]);
});

test('a clock that is ahead deletes no backup, and its restore point displaces none afterwards', async () => {
  const policyId = await newPolicy(clusterId, { keepDaily: 2 });
  const ids: string[] = [];
  for (const days of [393, -2, -3, -4]) {
    const id = await newPoint(clusterId, policyId, day(days));
    await db().restorePoint.update({ where: { id }, data: { path: `/backups/points/${id}` } });
    ids.push(id);
  }
  const ctx = {
    clusterId,
    runId: (await newRun('table-backup')).id,
    signal: new AbortController().signal,
    log: vi.fn(),
    connect: () => Promise.reject(new AppError('SSH-UNREACHABLE', { en: 'No host.', zh: '没有主机。' })),
  } as unknown as ActionContext;
  const retained = async () => {
    await applyRetention.apply(ctx, { policyId, hosts: [] });
    return (await pointsOf({ clusterId })).map(({ id }) => id);
  };
  setDeck(393);
  const args = { target: { id: 'gone' }, policyId, pointId: '' } as Parameters<typeof pruneTarget.apply>[1];
  await pruneTarget.apply(ctx, args);
  expect(ctx.log).toHaveBeenCalledWith(await clockHold(clusterId), 'err');
  expect(await retained()).toEqual(ids);
  expect(await alerts('clock-skew')).toEqual(['Deck bad']);
  setDeck(0);
  expect(await retained()).toEqual(ids.slice(0, 3));
  expect((await newestPoint({ clusterId }))?.id).toBe(ids[1]);
  expect(await alerts('clock-skew')).toEqual(['Deck good']);
  expect(await alerts('backup-unverified')).toContain('future bad');
});

test('history stays until the hosts confirm its age', async () => {
  await db().healthReport.create({ data: { id: 'r', clusterId, createdAt: day(0), content: {} } });
  const alert = { rule: 'node-down', subject: '', severity: 'warning', message: {}, seen: '' };
  await db().alert.create({ data: { ...alert, clusterId, raisedAt: day(0), clearedAt: day(0) } });
  const left = async () => {
    await pruneReports(Date.now());
    await pruneAlerts(new Date());
    return [await db().healthReport.count(), await db().alert.count()];
  };
  setDeck(393);
  expect(await left()).toEqual([1, 1]);
  setHostTime();
  expect(await left()).toEqual([0, 0]);
});

test('no metadata backup goes because of a wrong date', async () => {
  const taken = { older: [-4, -4], old: [-3, -3], slow: [-900, -1], fast: [393, -2] } as const;
  for (const [id, [onDeck, onHosts]] of Object.entries(taken)) {
    setDeck(onDeck);
    setHostTime(() => day(onHosts).getTime());
    const { id: runId, createdAt } = await newRun('scheduled-backup');
    await noteHostTime(clusterId, runId);
    const backup = { kind: 'scheduled', consistency: 'quiet', places: [], sizeBytes: 1, createdBy: '' };
    await db().backup.create({ data: { ...backup, id, clusterId, runId, createdAt } });
  }
  expect(await tooMany(clusterId, 2)).toEqual([]);
  setDeck(0);
  setHostTime();
  expect(await tooMany(clusterId, 2)).toMatchObject([{ id: 'older' }]);
});

test('every schedule continues after the clock is set back', async () => {
  setDeck(393);
  const nightly = { cron: '0 0 * * *', timeZone: 'UTC' };
  const policyId = await newPolicy(clusterId, { ...nightly, drillCron: '0 6 * * *' });
  await saveReportSchedule({ ...nightly, clusterId, language: 'en', channelIds: [] }, anna);
  await storeBackupSettings(db(), clusterId, BackupSettings.parse({ enabled: true }), anna);
  await newRun('scheduled-backup');
  setDeck(0);
  await recomputeSchedules(new Date());
  await createDueReports();
  const expected = { nextBackupAt: day(0.5), nextDrillAt: day(0.75), scheduledSince: day(0) };
  expect(await getPolicy(clusterId, policyId)).toMatchObject(expected);
  expect((await scheduleOf(db(), clusterId))?.dueAt).toBe(day(0.5).getTime());
  expect(await dueClusters(new Date())).toEqual([clusterId]);
  expect((await readFacts(clusterId, NOW))?.backups).not.toHaveProperty('lastGoodAt', day(393).getTime());
  // Just before last night's backup, as after a small correction.
  await recomputeSchedules(day(-0.5001));
  expect((await getPolicy(clusterId, policyId)).nextBackupAt).toEqual(day(0.5));
});
