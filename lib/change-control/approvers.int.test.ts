// @needs hosts=0
import { beforeEach, expect, test, vi } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { accessOf } from '@/lib/identity/auth/grants';
import { auditSentence } from '@/lib/platform/audit/sentences';
import { db } from '@/lib/platform/db/client';
import * as guards from '@/lib/runs/guards';
import { addUser, monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { asUser } from '@/lib/testing/saves';
import { approverControl, awaitingApproval } from './approvers';
import { approveRequest } from './decide';
import { getRequest } from './queries';

const { scene, request, setRules, audit, runs } = withStubbedRestart();

const waitsFor = async (user) =>
  (await awaitingApproval({ ...user, access: await accessOf(user.userId) })).length;
const isOffered = async (which, user) => !(await approverControl(which, user)).objection;
const entries = async () =>
  (await db().auditEntry.findMany({ where: { objectId: scene.clusterId }, orderBy: { id: 'asc' } })).map(
    (entry) => `${entry.userName}: ${auditSentence(entry, 'en')}, ${entry.outcome}`,
  );

beforeEach(async () => {
  vi.setSystemTime(monday('08:00'));
  await setRules({ ...tradingHours, approval: true });
});

test('Approve is offered, and a waiting request is shown, only to those whose approval would count', async () => {
  const { olga, otto, ada } = scene;
  const which = await request(olga);
  const { userId, userName } = olga;
  await db().auditEntry.create({
    data: { userId, userName, action: 'two-factor.reset', objectId: otto.userId, outcome: 'ok' },
  });
  for (const user of [olga, otto]) {
    const { objection } = await approverControl(which, user);
    expect(await waitsFor(user)).toBe(0);
    await expect(approveRequest(which, user)).rejects.toMatchObject({ code: objection.code });
  }
  expect(await waitsFor(await addUser('vera', 'viewer'))).toBe(0);
  expect([await isOffered(which, ada), await waitsFor(ada)]).toEqual([true, 1]);
  await approveRequest({ ...which, startAt: monday('16:00') }, ada);
  expect([await isOffered(which, ada), await waitsFor(ada)]).toEqual([false, 0]);
});

test('an operator is not offered a plan that needs an administrator', async () => {
  vi.spyOn(guards, 'roleFor').mockReturnValue('administrator');
  const which = await request(scene.ada);
  expect(await isOffered(which, scene.otto)).toBe(false);
  expect(await waitsFor(scene.otto)).toBe(0);
  expect(await outcome(approveRequest(which, scene.otto))).toBe('AUTH-FORBIDDEN');
});

test('an added override waits for the others, and the log shows no one approving their own request', async () => {
  const { olga, otto, ada } = scene;
  const which = await request(olga);
  const { title } = await getRequest(which, 'viewer');
  vi.setSystemTime(monday('10:00'));
  await approveRequest({ ...which, overrideReason: 'INC-99' }, ada);
  expect([await waitsFor(olga), await waitsFor(otto), await waitsFor(ada)]).toEqual([1, 1, 0]);
  // The administrator can still approve for a time after the freeze.
  const own = await approverControl(which, ada);
  expect([own.objection, own.mayOverride, own.freezes[0].to]).toEqual([
    undefined,
    false,
    Date.parse(monday('15:00')),
  ]);
  await approveRequest(which, olga);
  await ended((await runs())[0].id);
  expect((await entries()).filter((line) => /pprov/.test(line))).toEqual([
    `olga: Request approval for “${title.en}”, ok`,
    `ada: Request approval for “Override the freeze: ${title.en}”, ok`,
    `olga: Approve “Override the freeze: ${title.en}”, ok`,
  ]);
});

test('an approval that a freeze refuses has an entry that names the request', async () => {
  const which = await request(scene.olga);
  const { title } = await getRequest(which, 'viewer');
  vi.setSystemTime(monday('10:00'));
  const { userId } = scene.otto;
  const input = { clusterId: which.clusterId, requestId: which.id };
  expect(await outcome(asUser(userId, 'approveRequest', input))).toBe('CHANGE-FROZEN');
  expect((await entries()).at(-1)).toBe(`${userId}: Approve “${title.en}”, refused`);
});

test.each([
  ['void', { args: { node: 'datanode2' } }],
  ['blocked', { findings: [finding.warning('NO-QUORUM', { en: 'No.', zh: '否。', accept: 'read' })] }],
])('an approval that leaves a request %s is recorded under the approver', async (state, stub) => {
  const which = await request(scene.olga);
  Object.assign(scene.stub, stub);
  await outcome(approveRequest(which, scene.otto));
  expect((await audit()).at(-1)).toBe(`otto change.${state} failed`);
  expect(await getRequest(which, 'viewer')).toMatchObject({ state, closedBy: null });
});
