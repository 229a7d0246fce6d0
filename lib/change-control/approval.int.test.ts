// @needs hosts=0
import { expect, test, vi } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { sha256 } from '@/lib/core/hashes/sha256';
import { authenticate } from '@/lib/identity/tokens/authenticate';
import { createToken, revokeToken } from '@/lib/identity/tokens/tokens';
import { begin, decide, examineWhole } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { seal } from '@/lib/platform/secrets/seal';
import { operations } from '@/lib/registry/kinds';
import { resumeRun } from '@/lib/runs/resume';
import { monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { ended, gate } from '@/lib/testing/runs/plans';
import { approveRequest, rejectRequest, withdrawRequest } from './decide';
import { processRequests, startDue } from './scheduler';
import { resumeOperation } from './start';
import { payloadOf } from './store';

const { scene, restart, request, setRules, stateOf, runs, audit } = withStubbedRestart();
const lastRun = async () => ended((await runs()).at(-1)?.id ?? '');

async function tickAt(time: string, days = 0) {
  vi.setSystemTime(monday(time, days));
  await processRequests();
}

async function olgasToken() {
  const { id, secret } = await createToken(
    { name: 'ci', role: 'operator', clusterIds: null, days: 9 },
    scene.olga,
  );
  return { id, actor: await authenticate(secret) };
}

/** Returns a request by olga that otto has approved for 16:00. */
async function approvedForLater() {
  await setRules({ approval: true });
  const which = await request(scene.olga);
  await approveRequest({ ...which, startAt: monday('16:00') }, scene.otto);
  return which;
}

test('a request made during a freeze can be approved for later, and starts once when the freeze ends', async () => {
  await setRules({ ...tradingHours, approval: true });
  await db().alertChannel.create({ data: { name: 'desk', kind: 'webhook', config: {} } });
  const which = await request({ ...scene.olga, note: 'CHG-17' });
  expect(await db().announcement.findMany()).toMatchObject([
    { content: { event: 'change.request', path: `/runs/requests/${which.id}` } },
  ]);
  expect(await outcome(approveRequest(which, scene.otto))).toBe('CHANGE-FROZEN');
  await approveRequest({ ...which, startAt: monday('15:00') }, scene.otto);
  await tickAt('14:59');
  expect(await runs()).toEqual([]);
  const stale = await db().changeRequest.findUniqueOrThrow({ where: { id: which.id } });
  await tickAt('15:00');
  expect((await lastRun()).status).toBe('succeeded');
  // Simulates a second Deck that read the request before the first one started it.
  await startDue(stale);
  expect(await outcome(approveRequest(which, scene.ada))).toBe('CHANGE-NOT-OPEN');
  expect(await runs()).toMatchObject([{ requestedBy: 'olga' }]);
  expect(await stateOf(which)).toBe('started');
  expect((await audit()).slice(1, 5)).toEqual([
    'olga change.request ok',
    'otto change.approve ok',
    'olga run.create begun',
    'olga change.started begun',
  ]);
});

test('a second user must approve, even for an administrator, a token or code that bypasses the request', async () => {
  await setRules({ ...tradingHours, approval: true });
  const token = (await olgasToken()).actor;
  const later = { startAt: monday('16:00') };
  expect(await outcome(approveRequest({ ...(await request(scene.olga)), ...later }, token))).toBe(
    'CHANGE-SELF-APPROVAL',
  );
  expect(await outcome(approveRequest({ ...(await request(token)), ...later }, scene.olga))).toBe(
    'CHANGE-SELF-APPROVAL',
  );
  const own = await request(scene.ada, { overrideReason: 'Outage' });
  expect(await outcome(approveRequest(own, scene.ada))).toBe('CHANGE-SELF-APPROVAL');
  const input = { clusterId: scene.clusterId };
  expect(await outcome(begin(operations.restart, input, { accepted: [] }, scene.ada))).toBe(
    'CHANGE-APPROVAL-NEEDED',
  );
  expect(await runs()).toEqual([]);
  expect(await approveRequest(own, scene.otto)).toMatchObject({ state: 'started' });
  expect(await audit()).toContain('ada change.override ok');
});

test('an override is valid for one freeze only', async () => {
  await setRules({ ...tradingHours, approval: true });
  const which = await request(scene.ada, { overrideReason: 'Outage' });
  vi.setSystemTime(monday('10:00', 1));
  expect(await outcome(approveRequest(which, scene.otto))).toBe('CHANGE-FROZEN');
});

test('a changed plan voids the request before and after approval, but a changed size does not', async () => {
  scene.stub.args = { node: 'datanode1', needBytes: 1 };
  const approved = await approvedForLater();
  const pending = await request(scene.olga);
  scene.stub.args = { node: 'datanode2', needBytes: 1 };
  expect(await outcome(approveRequest(pending, scene.otto))).toBe('CHANGE-PLAN-CHANGED');
  await tickAt('16:00');
  for (const which of [pending, approved]) expect(await stateOf(which)).toBe('void CHANGE-PLAN-CHANGED');
  expect(await runs()).toEqual([]);
  const grown = await request(scene.olga);
  scene.stub.args = { node: 'datanode2', needBytes: 2 };
  expect(await approveRequest(grown, scene.otto)).toMatchObject({ state: 'started' });
});

test('a request stays valid when a new version of Deck rewords its steps', async () => {
  const which = await approvedForLater();
  const plan = vi.mocked(operations.restart.plan);
  const original = plan.getMockImplementation();
  const title = { en: 'Reworded', zh: '新的标题' };
  plan.mockImplementation((opCase) =>
    original(opCase).map((stage) => ({
      ...stage,
      title,
      steps: stage.steps.map((step) => ({ ...step, title })),
    })),
  );
  await tickAt('16:00');
  expect(await stateOf(which)).toBe('started');
  expect((await lastRun()).status).toBe('succeeded');
});

test.each([
  ['an unchanged', {}, 'started'],
  ['a changed', { node: 'datanode2' }, 'void CHANGE-PLAN-CHANGED'],
])('a stored fingerprint that includes the titles is checked against %s plan', async (_, args, state) => {
  const which = await approvedForLater();
  const fixed = { id: '00000000-0000-4000-8000-000000000000', at: '2000-01-01T00:00:00.000Z' };
  const { opCase } = await examineWhole(operations.restart, { clusterId: scene.clusterId });
  const { plan } = decide(operations.restart, { ...opCase, ...fixed });
  const fingerprint = sha256(JSON.stringify(plan, (key, value) => (key === 'timeoutMs' ? 0 : value)));
  const where = { id: which.id };
  const payload = { ...payloadOf(await db().changeRequest.findUniqueOrThrow({ where })), fingerprint };
  const payloadSealed = seal(JSON.stringify(payload), `change-request:${which.id}:payload`);
  await db().changeRequest.update({ where, data: { payloadSealed } });
  scene.stub.args = args;
  await tickAt('16:00');
  expect(await stateOf(which)).toBe(state);
});

test.each([
  ['a blocker', finding.error('NO-QUORUM', { en: 'No.', zh: '否。' })],
  ['an unconfirmed warning', finding.warning('NO-QUORUM', { en: 'No.', zh: '否。', accept: 'read' })],
])('%s that appears by the start time blocks the run', async (_, found) => {
  const which = await approvedForLater();
  scene.stub.findings = [found];
  await tickAt('16:00');
  expect(await stateOf(which)).toBe('blocked NO-QUORUM');
  expect(await audit()).toContain('schedule change.blocked failed');
});

test.each([
  ['olga', { role: 'viewer' }],
  ['otto', { disabledAt: new Date() }],
] as const)('the run is blocked if %s has lost permission by its start time', async (who, data) => {
  const which = await approvedForLater();
  await db().user.update({ where: { id: scene[who].userId }, data });
  await tickAt('16:00');
  expect(await stateOf(which)).toBe('blocked CHANGE-RIGHTS-LOST');
});

test('a scheduled run is blocked if its token was revoked, or if approval became necessary', async () => {
  const token = await olgasToken();
  const byToken = await request(token.actor, { startAt: monday('16:00') });
  const unapproved = await request(scene.otto, { startAt: monday('16:00') });
  await revokeToken({ id: token.id }, scene.olga);
  // As an older version stored it, which left scheduled runs as they were.
  const rules = { approval: true, lockDirect: true, timeZone: 'UTC', windows: [], exceptions: [] };
  await db().changePolicy.create({ data: { clusterId: scene.clusterId, rules } });
  await tickAt('16:00');
  expect(await stateOf(byToken)).toBe('blocked CHANGE-RIGHTS-LOST');
  expect(await stateOf(unapproved)).toBe('blocked CHANGE-APPROVAL-NEEDED');
});

test('turning approval on sends scheduled runs back for approval, and keeps their time', async () => {
  const which = await request(scene.olga, { startAt: monday('16:00') });
  await setRules({ approval: true });
  expect(await stateOf(which)).toBe('pending');
  expect(await audit()).toContain('olga change.request ok');
  expect(await approveRequest(which, scene.otto)).toMatchObject({ state: 'waiting' });
  await tickAt('16:00');
  expect((await lastRun()).status).toBe('succeeded');
});

test('a check that fails only once does not cost the run its start time', async () => {
  const which = await approvedForLater();
  const slow = finding.error('NO-QUORUM', { en: 'No.', zh: '否。' });
  vi.mocked(operations.restart.validate).mockReturnValueOnce([slow]);
  await tickAt('16:00');
  expect(await stateOf(which)).toBe('started');
  await lastRun();
});

test('the approver is told when the request cannot run', async () => {
  await setRules({ approval: true });
  const now = await request(scene.olga);
  const later = await request(scene.olga);
  const warned = await request(scene.ada);
  await db().user.update({ where: { id: scene.olga.userId }, data: { disabledAt: new Date() } });
  expect(await outcome(approveRequest(now, scene.otto))).toBe('CHANGE-RIGHTS-LOST');
  expect(await outcome(approveRequest({ ...later, startAt: monday('16:00') }, scene.otto))).toBe(
    'CHANGE-RIGHTS-LOST',
  );
  expect(await stateOf(later)).toBe('blocked CHANGE-RIGHTS-LOST');
  scene.stub.findings = [finding.warning('NO-QUORUM', { en: 'No.', zh: '否。', accept: 'read' })];
  expect(await outcome(approveRequest(warned, scene.otto))).toBe('NO-QUORUM');
});

test('a request whose file or object has changed is void, but one that meets a passing fault stays open', async () => {
  const approved = await approvedForLater();
  const pending = await request(scene.olga);
  scene.stub.findings = [finding.error('NO-QUORUM', { en: 'No.', zh: '否。' })];
  expect(await outcome(approveRequest(pending, scene.otto))).toBe('NO-QUORUM');
  expect(await stateOf(pending)).toBe('pending');
  scene.stub.findings = [finding.error('CONFIG-CONFLICT', { en: 'No.', zh: '否。' })];
  expect(await outcome(approveRequest(pending, scene.otto))).toBe('CHANGE-PLAN-CHANGED');
  await tickAt('16:00');
  for (const which of [pending, approved]) expect(await stateOf(which)).toBe('void CHANGE-PLAN-CHANGED');
});

test('a pending request expires, and an approved run that misses its start time does not start late', async () => {
  const approved = await approvedForLater();
  const pending = await request(scene.olga);
  await tickAt('16:16');
  expect([await stateOf(approved), await stateOf(pending)]).toEqual(['missed CHANGE-MISSED', 'pending']);
  vi.setSystemTime(monday('10:01', 3));
  expect(await outcome(approveRequest(pending, scene.otto))).toBe('CHANGE-NOT-OPEN');
  await processRequests();
  expect(await stateOf(pending)).toBe('expired');
  expect(await runs()).toEqual([]);
});

test('a scheduled run waits for a busy cluster', async () => {
  const which = await request(scene.olga, { startAt: monday('16:00') });
  const { open, opened } = gate();
  scene.world.behaviours.set('one', () => opened);
  await restart(scene.otto);
  await tickAt('16:00');
  expect(await stateOf(which)).toBe('scheduled');
  open();
  await lastRun();
  await tickAt('16:10');
  expect(await stateOf(which)).toBe('started');
});

test('a rejected or withdrawn request never starts', async () => {
  const withdrawn = await approvedForLater();
  const rejected = await request(scene.olga, { startAt: monday('16:00') });
  expect(await outcome(approveRequest({ ...rejected, startAt: monday('12:00') }, scene.otto))).toBe(
    'CHANGE-START-TIME',
  );
  expect(await outcome(withdrawRequest(withdrawn, scene.otto))).toBe('CHANGE-NOT-REQUESTER');
  await withdrawRequest(withdrawn, scene.olga);
  await rejectRequest({ ...rejected, note: 'Not today' }, scene.otto);
  expect(await outcome(approveRequest(rejected, scene.ada))).toBe('CHANGE-NOT-OPEN');
  expect(await outcome(rejectRequest(withdrawn, scene.ada))).toBe('CHANGE-NOT-OPEN');
  await tickAt('16:00');
  expect([await stateOf(withdrawn), await stateOf(rejected)]).toEqual(['withdrawn', 'rejected']);
  expect(await runs()).toEqual([]);
});

test('an approval covers resuming its run for a day; later, or after a cancel, Resume needs a new one', async () => {
  const { clusterId, olga, otto, world } = scene;
  await setRules({ approval: true });
  world.behaviours.set('two', () => Promise.reject(new Error('disk full')));
  await approveRequest(await request(olga), otto);
  const { id: runId } = await lastRun();
  expect(await resumeOperation({ runId }, olga)).toMatchObject({ state: 'started' });
  await lastRun();
  await db().run.update({ where: { id: runId }, data: { status: 'cancelled' } });
  expect(await outcome(resumeRun({ runId, actor: olga }))).toBe('CHANGE-APPROVAL-NEEDED');
  await db().run.update({ where: { id: runId }, data: { status: 'failed' } });
  vi.setSystemTime(monday('10:05', 1));
  expect(await outcome(resumeRun({ runId, actor: olga }))).toBe('CHANGE-APPROVAL-NEEDED');
  const waiting = await resumeOperation({ runId }, olga);
  world.behaviours.clear();
  await approveRequest({ clusterId, id: waiting.state === 'waiting' ? waiting.requestId : '' }, otto);
  expect(await lastRun()).toMatchObject({ id: runId, status: 'succeeded' });
});
