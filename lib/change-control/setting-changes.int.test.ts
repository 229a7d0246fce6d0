// @needs hosts=0
import { beforeEach, expect, test } from 'vitest';
import { versionOf } from '@/lib/core/changes/versions';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { valueWords } from '@/lib/platform/audit/details';
import { db } from '@/lib/platform/db/client';
import { fieldsOf } from '@/lib/table-backups/restore-points/policy-store';
import { tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { storePointRow, storePolicyRow } from '@/lib/testing/rows';
import { asUser } from '@/lib/testing/saves';
import { approveRequest } from './decide';
import { getRequest } from './queries';
import { reviewNow } from './review-now';
import { rulesOf } from './rules';
import { processRequests } from './scheduler';
import { changeSetting } from './setting-requests';
import { savedRules } from './words';

const { scene, setRules, stateOf, audit } = withStubbedRestart();
const rules = { ...tradingHours, approval: true };
const long = { kind: 'frozen', from: '2027-03-01', to: '2027-05-19', note: 'Audit' };

const requestOf = (change) =>
  change.catch(({ detail }) => ({ clusterId: scene.clusterId, id: detail.requestId }));
const set = (kind, input) =>
  changeSetting({ kind, input: { clusterId: scene.clusterId, ...input } }, scene.ada);
const lines = ({ changes }) =>
  changes.map(
    ({ field, before, after }) => `${field}: ${valueWords(before, 'en')} > ${valueWords(after, 'en')}`,
  );
const shown = async (change) => lines((await getRequest(await requestOf(change), 'viewer')).review);

async function pinnedPoint() {
  const pointId = `point-${scene.clusterId}`;
  await storePointRow(scene.clusterId, pointId);
  await set('pin', { pointId, pinned: true, reason: 'Year end' });
  return pointId;
}

beforeEach(() => setRules(rules));

test('a form that was opened before a freeze was added does not delete it', async () => {
  const { clusterId, ada } = scene;
  await approveRequest(await requestOf(setRules({})), scene.otto);
  const version = versionOf(savedRules(await rulesOf(clusterId)));
  await setRules({ exceptions: [long] });
  const old = { clusterId, version, lockDirect: false, exceptions: [] };
  expect(await outcome(asUser(ada.userId, 'updateChangeControl', old))).toBe('SAVE-OUTDATED');
  expect((await rulesOf(clusterId)).exceptions).toMatchObject([long]);
});

const replaced = [
  'windows: Mon Tue Wed Thu Fri 09:00–15:00, holds running operations > ',
  'exceptions:  > 2027-03-01 – 2027-05-19: Frozen all day (Audit), holds running operations',
];

test('the approver sees the freeze that a save adds, as well as the one that it removes', async () => {
  expect(await shown(setRules({ approval: true, exceptions: [long] }))).toEqual(replaced);
});

test('an open request of an earlier release shows the whole change too', async () => {
  const which = await requestOf(setRules({ approval: true, exceptions: [long] }));
  const { changes: _changes, ...reviewed } = (await getRequest(which, 'operator')).review;
  await db().changeRequest.update({ where: { id: which.id }, data: { reviewed } });
  expect(lines((await reviewNow(which, scene.otto)).review)).toEqual(replaced);
});

test('every other kind of setting is shown before and after', async () => {
  const row = await storePolicyRow(scene.clusterId, { keepDaily: 7 });
  const policy = { ...fieldsOf(row), name: 'renamed', keepDaily: 1 };
  expect(await shown(set('backup-policy', { policyId: row.id, policy }))).toEqual([
    `name: ${row.name} > renamed`,
    'keepDaily: 7 > 1',
  ]);
  expect(await shown(set('delete-backup-policy', { policyId: row.id }))).toContain('keepDaily: 7 > ');
  const settings = BackupSettings.parse({});
  expect(await shown(set('backup-schedule', { settings: { ...settings, keep: 1, everyHours: 5 } }))).toEqual(
    expect.arrayContaining([`keep: ${settings.keep} > 1`, `everyHours: ${settings.everyHours} > 5`]),
  );
  expect(await shown(set('unlock', { reason: 'INC-1' }))).toEqual(['lockDirect: yes > no']);
  expect(await shown(set('waiver', { check: 'readiness' }))).toContain('check:  > readiness');
  expect(await shown(set('pin', { pointId: await pinnedPoint(), pinned: false }))).toEqual([
    'pinned: yes > no',
    'reason: Pinned by ada: “Year end”. > ',
  ]);
});

test('approving an unpin does not remove a pin that was given a new reason since', async () => {
  const pointId = await pinnedPoint();
  const which = await requestOf(set('pin', { pointId, pinned: false }));
  await set('pin', { pointId, pinned: true, reason: 'Legal hold' });
  expect(await outcome(approveRequest(which, scene.otto))).toBe('CHANGE-PLAN-CHANGED');
  expect((await audit()).at(-1)).toBe('otto change.void failed');
  expect(await db().restorePoint.findFirst({ where: { id: pointId } })).toMatchObject({ pinned: true });
});

test('a request is void as soon as its setting has changed', async () => {
  const which = await requestOf(setRules({ approval: true }));
  await processRequests();
  expect(await stateOf(which)).toBe('pending');
  await setRules({ ...rules, exceptions: [long] });
  await processRequests();
  expect(await stateOf(which)).toBe('void CHANGE-PLAN-CHANGED');
});

test('the note of a save is that of its request, and of the entry once it is approved', async () => {
  const { clusterId, ada, otto } = scene;
  const version = versionOf(savedRules(await rulesOf(clusterId)));
  const input = { clusterId, version, windows: [], exceptions: [long], note: 'CHG-7' };
  const which = await requestOf(asUser(ada.userId, 'updateChangeControl', input));
  expect((await getRequest(which, 'viewer')).note).toBe('CHG-7');
  await approveRequest(which, otto);
  expect(await db().auditEntry.findFirst({ orderBy: { id: 'desc' } })).toMatchObject({
    action: 'change.rules',
    details: { note: 'CHG-7', changes: [{ field: ['windows'] }, { field: ['exceptions'] }] },
  });
  expect((await rulesOf(clusterId)).exceptions).toMatchObject([long]);
});
