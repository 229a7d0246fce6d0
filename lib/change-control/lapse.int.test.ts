// @needs hosts=0
import { beforeEach, expect, test, vi } from 'vitest';
import { authenticate } from '@/lib/identity/tokens/authenticate';
import { createToken, revokeToken } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';
import * as guards from '@/lib/runs/guards';
import { monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { approveRequest } from './decide';
import { processRequests } from './scheduler';

const { scene, request, restart, setRules, stateOf, audit } = withStubbedRestart();
const tomorrow = { startAt: monday('12:00', 1) };

const update = (who, data) => db().user.update({ where: { id: scene[who].userId }, data });
const tokenOf = async (who, days) =>
  authenticate(
    (await createToken({ name: 'ci', role: 'operator', clusterIds: null, days }, scene[who])).secret,
  );
const afterTick = (which) => processRequests().then(() => stateOf(which));
const lastMessage = async () =>
  (await db().announcement.findMany({ orderBy: { id: 'asc' } })).at(-1)?.content;

beforeEach(async () => {
  await db().alertChannel.deleteMany();
  await db().alertChannel.create({ data: { name: 'desk', kind: 'webhook', config: {} } });
  await setRules({ approval: true });
});

test.each([
  ['its requester is deleted', () => db().user.delete({ where: { id: scene.olga.userId } })],
  ['its requester is demoted', () => update('olga', { role: 'viewer' })],
  ['its token is revoked', ({ token }) => revokeToken({ id: token.id }, scene.olga)],
  ['its approver is disabled', () => update('otto', { disabledAt: new Date() })],
])('a scheduled run is blocked, and the channels are told, as soon as %s', async (_, change) => {
  const requester = await tokenOf('olga', 9);
  const which = await request(requester, tomorrow);
  await approveRequest(which, scene.otto);
  expect(await afterTick(which)).toBe('scheduled');
  await change(requester);
  expect(await afterTick(which)).toBe('blocked CHANGE-RIGHTS-LOST');
  expect(await lastMessage()).toMatchObject({ event: 'change.blocked', severity: 'warning' });
});

test('a pending request is blocked once its requester lacks the role that its plan needs', async () => {
  vi.spyOn(guards, 'roleFor').mockReturnValue('administrator');
  const which = await request(scene.ada);
  expect(await afterTick(which)).toBe('pending');
  await update('ada', { role: 'operator' });
  expect(await afterTick(which)).toBe('blocked CHANGE-RIGHTS-LOST');
});

test('a token cannot request or approve a start after its own expiry', async () => {
  const short = await tokenOf('olga', 1);
  expect(await outcome(restart(short, tomorrow))).toBe('CHANGE-TOKEN-EXPIRES');
  const own = await request(short);
  expect(await outcome(approveRequest({ ...own, ...tomorrow }, scene.otto))).toBe('CHANGE-TOKEN-EXPIRES');
  const other = await request(scene.otto, tomorrow);
  expect(await outcome(approveRequest(other, short))).toBe('CHANGE-TOKEN-EXPIRES');
  expect([await afterTick(own), await stateOf(other)]).toEqual(['pending', 'pending']);
});

test('a stored request whose token expires before its start is blocked at once', async () => {
  const which = await request(await tokenOf('olga', 1), { startAt: monday('16:00') });
  await db().changeRequest.update({ where: { id: which.id }, data: { startAt: new Date(tomorrow.startAt) } });
  expect(await afterTick(which)).toBe('blocked CHANGE-TOKEN-EXPIRES');
});

test('a new freeze blocks the scheduled runs within it, but not one that can still be postponed', async () => {
  const inside = await request(scene.olga, tomorrow);
  const outside = await request(scene.olga, { startAt: monday('16:00', 1) });
  const pending = await request(scene.olga, tomorrow);
  for (const which of [inside, outside]) await approveRequest(which, scene.otto);
  await setRules({ ...tradingHours, approval: true });
  expect([await afterTick(inside), await stateOf(outside), await stateOf(pending)]).toEqual([
    'blocked CHANGE-FROZEN',
    'scheduled',
    'pending',
  ]);
});

test('a run under an override stays scheduled only while its administrator is one', async () => {
  await setRules({ ...tradingHours, approval: true });
  const which = await request(scene.ada, { ...tomorrow, overrideReason: 'INC-1' });
  await approveRequest(which, scene.otto);
  expect(await afterTick(which)).toBe('scheduled');
  await update('ada', { role: 'operator' });
  expect(await afterTick(which)).toBe('blocked CHANGE-RIGHTS-LOST');
});

test('a scheduled run that turns void is announced with its reason, as a blocked one is', async () => {
  const which = await request(scene.olga, tomorrow);
  await approveRequest(which, scene.otto);
  scene.stub.args = { node: 'datanode2' };
  vi.setSystemTime(tomorrow.startAt);
  expect(await afterTick(which)).toBe('void CHANGE-PLAN-CHANGED');
  expect(await lastMessage()).toMatchObject({
    event: 'change.void',
    severity: 'warning',
    message: { en: expect.stringContaining('out of date') },
  });
  expect(await audit()).toContain('schedule change.void failed');
});
