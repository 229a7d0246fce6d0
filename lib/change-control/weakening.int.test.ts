// @needs hosts=0
import { expect, test, vi } from 'vitest';
import { toAppError } from '@/lib/core/errors/errors';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { db } from '@/lib/platform/db/client';
import { deletePolicy, pinPoint, savePolicy } from '@/lib/table-backups/policies/policies';
import type { PolicyInput } from '@/lib/table-backups/policies/policy-input';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { getPoint, policiesOf } from '@/lib/table-backups/restore-points/store';
import { monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { policyInput } from '@/lib/testing/table-backups';
import { approveRequest, withdrawRequest } from './decide';
import { unlockDirectChanges } from './direct-changes';
import type { ChangeRules } from './policy-schema';
import { getRequest } from './queries';
import { rulesOf } from './rules';
import type { RequestRef } from './schemas';

const { scene, setRules, stateOf, audit } = withStubbedRestart();
const yearEnd = { kind: 'frozen', from: '2027-12-30', to: '2027-12-31', note: '' } as const;
const holiday = { kind: 'open', from: '2027-02-08', to: '2027-02-12', note: '' } as const;
const past = { ...yearEnd, from: '2026-12-01', to: '2026-12-02' };
const strict = { ...tradingHours, approval: true, exceptions: [yearEnd, holiday, past] };
const hours = (from: string, to: string, days = [1, 2, 3, 4, 5]) => ({ windows: [{ days, from, to }] });

/** Expects a change to become a request, and returns that request. */
async function requested(change: Promise<unknown>): Promise<RequestRef> {
  const error = await change.then(() => undefined, toAppError);
  expect(error?.code).toBe('CHANGE-REQUESTED');
  return { clusterId: scene.clusterId, id: error?.detail.seen?.split('/').at(-1) ?? '' };
}

test('a freeze that would hold scheduled backups for more than a day becomes a request', async () => {
  await setRules(strict);
  await savePolicy({ clusterId: scene.clusterId }, policyInput({ cron: '0 2 * * *' }), scene.ada);
  const everyDay = [1, 2, 3, 4, 5, 6, 7];
  const frozenDay = { ...yearEnd, from: '2028-06-01', to: '2028-06-01' };
  for (const change of [hours('09:00', '09:00', everyDay), { exceptions: [...strict.exceptions, frozenDay] }])
    expect(await outcome(setRules({ ...strict, ...change }))).toBe('CHANGE-REQUESTED');
  await setRules({ ...strict, ...hours('08:00', '20:00', everyDay) });
  expect((await rulesOf(scene.clusterId)).windows[0]?.to).toBe('20:00');
});

test('every way of weakening the rules becomes a request, and tightening them does not', async () => {
  await setRules(strict);
  const before = await rulesOf(scene.clusterId);
  const weaker: Partial<ChangeRules>[] = [
    { approval: false },
    { lockDirect: false },
    { timeZone: 'Europe/London' },
    { windows: [] },
    hours('09:01', '15:00'),
    hours('08:00', '14:59'),
    hours('09:00', '15:00', [1, 2, 3, 4, 6, 7]),
    hours('15:00', '09:00'),
    { exceptions: [holiday] },
    { exceptions: [{ ...yearEnd, to: '2027-12-30' }, holiday] },
    { exceptions: [yearEnd, { ...holiday, to: '2027-02-15' }] },
    { exceptions: [yearEnd, holiday, { ...holiday, from: '2027-01-04', to: '2027-01-04' }] },
  ];
  for (const change of weaker)
    expect
      .soft(await outcome(setRules({ ...strict, ...change })), JSON.stringify(change))
      .toBe('CHANGE-REQUESTED');
  expect(await rulesOf(scene.clusterId)).toEqual(before);
  const tighter = {
    ...hours('08:00', '02:00', [1, 2, 3, 4, 5, 6]),
    exceptions: [{ ...yearEnd, note: 'Close' }],
  };
  await setRules({ ...strict, ...tighter });
  expect(await rulesOf(scene.clusterId)).toMatchObject(tighter);
});

test('approval goes off only after a second user agrees, and only then can the cluster be removed', async () => {
  const { clusterId, ada, otto } = scene;
  await setRules({ approval: true });
  await db().alertChannel.create({ data: { name: 'desk', kind: 'webhook', config: {} } });
  const which = await requested(setRules({}));
  expect((await getRequest(which, 'viewer')).review.meaning?.[0]?.en).toContain('no longer need');
  expect(await outcome(approveRequest(which, ada))).toBe('CHANGE-SELF-APPROVAL');
  expect(await outcome(deleteCluster({ id: clusterId }, ada))).toBe('CHANGE-CONTROLLED');
  expect(await approveRequest(which, otto)).toEqual({ state: 'applied', requestId: which.id });
  expect(await outcome(approveRequest(which, scene.olga))).toBe('CHANGE-NOT-OPEN');
  expect(await rulesOf(clusterId)).toMatchObject({ approval: false });
  expect((await audit()).slice(-3)).toEqual([
    'otto change.approve ok',
    'ada change.rules ok',
    'olga change.approve refused',
  ]);
  const messages = JSON.stringify(await db().announcement.findMany());
  expect(messages).toContain('Second approval: yes → no');
  expect(await outcome(deleteCluster({ id: clusterId }, ada))).toBe('CLUSTER-CONFIRM');
});

test('a request to weaken ends if the setting changes, it is withdrawn, or its requester is demoted', async () => {
  const { ada, otto } = scene;
  await setRules({ approval: true });
  const stale = await requested(setRules({}));
  await setRules(strict);
  expect(await outcome(approveRequest(stale, otto))).toBe('CHANGE-PLAN-CHANGED');
  expect(await stateOf(stale)).toBe('void CHANGE-PLAN-CHANGED');
  const withdrawn = await requested(setRules({}));
  await withdrawRequest(withdrawn, ada);
  expect(await outcome(approveRequest(withdrawn, otto))).toBe('CHANGE-NOT-OPEN');
  const orphan = await requested(setRules({}));
  await db().user.update({ where: { id: ada.userId }, data: { role: 'operator' } });
  expect(await outcome(approveRequest(orphan, otto))).toBe('CHANGE-RIGHTS-LOST');
  expect(await rulesOf(scene.clusterId)).toMatchObject(strict);
});

test('unlocking needs the second user, its hour starts at the approval, and locking does not wait', async () => {
  const { clusterId, ada, otto } = scene;
  await setRules({ approval: true });
  const which = await requested(unlockDirectChanges({ clusterId, reason: 'A trader has left' }, ada));
  expect((await rulesOf(clusterId)).unlockedUntil).toBeNull();
  vi.setSystemTime(monday('14:00'));
  await approveRequest(which, otto);
  expect((await rulesOf(clusterId)).unlockedUntil).toBeGreaterThanOrEqual(Date.parse(monday('15:00')));
  await unlockDirectChanges({ clusterId, reason: null }, ada);
  expect((await rulesOf(clusterId)).unlockedUntil).toBeNull();
});

test('a backup policy keeps or protects less only after approval', async () => {
  const { clusterId, ada, otto } = scene;
  const policy = policyInput({
    keepDaily: 7,
    keepWeekly: 4,
    cron: '0 2 * * *',
    drillCron: '0 4 * * 0',
    includeSettings: true,
    selection: [],
  });
  await setRules({ approval: true });
  const policyId = await savePolicy({ clusterId }, policy, ada);
  const save = (change: Partial<PolicyInput>) =>
    savePolicy({ clusterId, policyId }, { ...policy, ...change }, ada);
  const weaker: Partial<PolicyInput>[] = [
    { keepDaily: 30, keepWeekly: 3 },
    { enabled: false },
    { cron: '' },
    { cron: '0 2 1 1 *' },
    { drillCron: '' },
    { includeSettings: false },
    { selection: [{ database: 'dfs://one' }] },
    { directory: '/tmp/backups' },
  ];
  for (const change of weaker)
    expect.soft(await outcome(save(change)), JSON.stringify(change)).toBe('CHANGE-REQUESTED');
  await save({ name: 'Renamed', keepDaily: 8 });
  const shorter = await requested(save({ keepDaily: 1 }));
  expect(await policiesOf(clusterId)).toMatchObject([{ name: 'Renamed', enabled: true, keepDaily: 8 }]);
  await approveRequest(shorter, otto);
  const removal = await requested(deletePolicy(clusterId, policyId, ada));
  expect(await policiesOf(clusterId)).toMatchObject([{ keepDaily: 1 }]);
  await approveRequest(removal, otto);
  expect(await policiesOf(clusterId)).toEqual([]);
});

test('unpinning a restore point and keeping fewer metadata backups need approval too', async () => {
  const { clusterId, ada, olga, otto } = scene;
  await db().restorePoint.create({
    data: {
      id: 'point',
      clusterId,
      hostId: 'h',
      nodeAlias: 'datanode1',
      path: '/backup/point',
      serverVersion: '3.00.2',
      databases: [],
      hasSettings: false,
      manifestSha256: '',
      sizeBytes: 0,
      newBytes: 0,
      takenAt: new Date(),
      createdBy: 'ada',
    },
  });
  await setRules({ approval: true });
  await pinPoint(clusterId, 'point', true, olga);
  const unpin = await requested(pinPoint(clusterId, 'point', false, olga));
  expect((await getPoint(clusterId, 'point')).pinned).toBe(true);
  await approveRequest(unpin, otto);
  expect((await getPoint(clusterId, 'point')).pinned).toBe(false);
  const save = (change: object) =>
    saveBackupSettings(clusterId, BackupSettings.parse({ enabled: true, keep: 9, ...change }), ada);
  await save({});
  for (const change of [{ enabled: false }, { everyHours: 1 }, { startAt: '2099-01-01T00:00:00Z' }])
    expect.soft(await outcome(save(change)), JSON.stringify(change)).toBe('CHANGE-REQUESTED');
  const fewer = await requested(save({ keep: 1 }));
  expect(await backupSettings(clusterId)).toMatchObject({ enabled: true, keep: 9 });
  await approveRequest(fewer, otto);
  expect(await backupSettings(clusterId)).toMatchObject({ keep: 1 });
});
