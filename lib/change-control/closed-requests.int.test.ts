// @needs hosts=0
import { beforeEach, expect, test, vi } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { savePolicy } from '@/lib/table-backups/policies/policies';
import { monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { storePolicyRow } from '@/lib/testing/rows';
import { policyInput } from '@/lib/testing/table-backups';
import { approveRequest, dryRunRequest, rejectRequest, withdrawRequest } from './decide';
import * as rights from './rights';
import { rulesOf } from './rules';
import { changeSetting } from './setting-requests';

const { scene, request, restart, setRules, stateOf, runs, audit } = withStubbedRestart();
const rules = { ...tradingHours, approval: true };

const requestOf = (change) =>
  change.catch(({ detail }) => ({ clusterId: scene.clusterId, id: detail.requestId }));
const loosen = () => requestOf(setRules({ approval: false }));

beforeEach(async () => {
  vi.setSystemTime(monday('08:00'));
  await setRules(rules);
});

test.each([
  ['a run', () => request(scene.olga), '08:00', 'otto'],
  ['a run, with an override', () => request(scene.olga), '10:00', 'ada'],
  ['a setting', loosen, '08:00', 'otto'],
])('a request that is rejected during its approval stays rejected: %s', async (_, ask, time, approver) => {
  const which = await ask();
  vi.setSystemTime(monday(time));
  const { withRole } = rights;
  vi.spyOn(rights, 'withRole').mockImplementationOnce(async (...args) => {
    await rejectRequest(which, scene.otto);
    return withRole(...args);
  });
  const options = time === '10:00' && { overrideReason: 'INC-99' };
  expect(await outcome(approveRequest({ ...which, ...options }, scene[approver]))).toBe('CHANGE-NOT-OPEN');
  expect([await stateOf(which), await runs()]).toEqual(['rejected', []]);
  expect(await audit()).not.toContain(`${approver} change.approve ok`);
  expect(await rulesOf(scene.clusterId)).toMatchObject({ approval: true });
});

test.each([
  ['withdrawn', withdrawRequest],
  ['previewed', dryRunRequest],
])('a rejected request cannot be %s', async (_, act) => {
  const which = await request(scene.olga);
  await rejectRequest(which, scene.otto);
  expect(await outcome(act(which, scene.olga))).toBe('CHANGE-NOT-OPEN');
  expect(await stateOf(which)).toBe('rejected');
});

test('a request for a setting has no plan to preview, and stays open', async () => {
  const which = await loosen();
  expect(await outcome(dryRunRequest(which, scene.otto))).toBe('NOT-FOUND');
  expect(await stateOf(which)).toBe('pending');
});

test('a request about a policy that no longer exists becomes void', async () => {
  const { id: policyId, clusterId } = await storePolicyRow(scene.clusterId);
  const which = await requestOf(
    changeSetting({ kind: 'delete-backup-policy', input: { clusterId, policyId } }, scene.ada),
  );
  await db().backupPolicy.delete({ where: { id: policyId } });
  expect(await outcome(approveRequest(which, scene.otto))).toBe('CHANGE-PLAN-CHANGED');
  expect(await stateOf(which)).toBe('void CHANGE-PLAN-CHANGED');
});

test('two backup policies of a cluster cannot share a name', async () => {
  const { clusterId, name } = await storePolicyRow(scene.clusterId);
  await expect(savePolicy({ clusterId }, policyInput({ name }), scene.ada)).rejects.toMatchObject({
    code: 'BACKUP-POLICY-INVALID',
  });
  expect(await db().backupPolicy.count({ where: { clusterId } })).toBe(1);
});

test('a cluster takes 100 open requests and no more', async () => {
  const { id } = await request(scene.olga);
  const { operation, title, state, reviewed, requester, expiresAt, clusterId, note } =
    await db().changeRequest.findUniqueOrThrow({ where: { id } });
  const row = { operation, title, state, reviewed, requester, expiresAt, clusterId, note };
  await db().changeRequest.createMany({
    data: Array.from({ length: 98 }, (_, n) => ({ ...row, id: `${id}-${n}` })),
  });
  expect(await outcome(restart(scene.olga))).toBe('done');
  expect(await outcome(restart(scene.olga))).toBe('CHANGE-TOO-MANY');
});

test.each([
  ['is still open', 'CHANGE-SELF-APPROVAL', async () => {}],
  ['was rejected', 'CHANGE-NOT-OPEN', (which) => rejectRequest(which, scene.otto)],
  [
    'has expired',
    'CHANGE-NOT-OPEN',
    ({ id }) => db().changeRequest.update({ where: { id }, data: { expiresAt: new Date(0) } }),
  ],
])('a requester who approves a request that %s gets %s', async (_, code, close) => {
  const which = await request(scene.olga);
  await close(which);
  expect(await outcome(approveRequest(which, scene.olga))).toBe(code);
  expect(await audit()).toContain('olga change.approve refused');
  expect(await runs()).toEqual([]);
});
