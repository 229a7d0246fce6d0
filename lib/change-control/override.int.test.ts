// @needs hosts=0

import { beforeEach, expect, test, vi } from 'vitest';
import { authenticate } from '@/lib/identity/tokens/authenticate';
import { createToken } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';
import { monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { approverControl } from './approvers';
import { approveRequest } from './decide';
import { getRequest } from './queries';
import { processRequests } from './scheduler';
import type { RequestRef, StartOptions } from './schemas';

const { scene, request, setRules, stateOf, runs, audit } = withStubbedRestart();
const lastRun = async () => ended((await runs()).at(-1)?.id ?? '');
let which: RequestRef;

const override = (options?: StartOptions) =>
  approveRequest({ ...which, overrideReason: 'INC-99', ...options }, scene.ada);

beforeEach(async () => {
  vi.setSystemTime(monday('08:00'));
  await setRules({ ...tradingHours, approval: true });
  which = await request(scene.olga);
  vi.setSystemTime(monday('10:00'));
});

test.each(['olga', 'otto'] as const)('an approver’s override waits until %s approves it', async (second) => {
  expect(await override()).toEqual({ state: 'waiting', requestId: which.id });
  await processRequests();
  expect(await runs()).toEqual([]);
  expect(await getRequest(which, 'viewer')).toMatchObject({
    state: 'pending',
    overrideReason: 'INC-99',
    overriddenBy: 'ada',
    overrideUntil: monday('15:00'),
  });
  expect(await approverControl(which, scene.otto)).toMatchObject({ overriderId: scene.ada.userId });
  expect(await approveRequest(which, scene[second])).toMatchObject({ state: 'started' });
  expect((await lastRun()).status).toBe('succeeded');
  expect((await getRequest(which, 'viewer')).approvedBy).toBe(second === 'olga' ? 'ada' : 'otto');
  expect(await audit()).toEqual(
    expect.arrayContaining([`${second} change.approve ok`, 'ada change.override ok']),
  );
});

test('the administrator cannot approve the override again or with a token, but can approve for after the freeze', async () => {
  await override();
  const { secret } = await createToken(
    { name: 'ci', role: 'operator', clusterIds: null, days: 1 },
    scene.ada,
  );
  expect(await outcome(override())).toBe('CHANGE-SELF-OVERRIDE');
  expect(await outcome(approveRequest(which, await authenticate(secret)))).toBe('CHANGE-SELF-OVERRIDE');
  await approveRequest({ ...which, startAt: monday('16:00') }, scene.ada);
  expect(await getRequest(which, 'viewer')).toMatchObject({ state: 'scheduled', overrideReason: null });
});

test('an account that the administrator has just taken over cannot approve the override', async () => {
  await override();
  const { userId, userName } = scene.ada;
  await db().auditEntry.create({
    data: { userId, userName, action: 'two-factor.reset', objectId: scene.otto.userId, outcome: 'ok' },
  });
  expect(await outcome(approveRequest(which, scene.otto))).toBe('CHANGE-APPROVER-DEPENDENT');
});

test('the requester cannot approve their own request once the overridden freeze is over', async () => {
  await override();
  expect(await outcome(approveRequest({ ...which, startAt: monday('16:00') }, scene.olga))).toBe(
    'CHANGE-SELF-APPROVAL',
  );
  vi.setSystemTime(monday('10:00', 1));
  expect(await outcome(approveRequest(which, scene.olga))).toBe('CHANGE-SELF-APPROVAL');
  expect(await outcome(approveRequest(which, scene.otto))).toBe('CHANGE-FROZEN');
});

test('an override for a later time keeps that time', async () => {
  await override({ startAt: monday('11:00', 1) });
  expect(await approveRequest(which, scene.olga)).toMatchObject({ state: 'waiting' });
  vi.setSystemTime(monday('11:00', 1));
  await processRequests();
  expect(await stateOf(which)).toBe('started');
  await lastRun();
});

test('an administrator who approves another’s override does not replace it', async () => {
  await db().user.update({ where: { id: scene.otto.userId }, data: { role: 'administrator' } });
  which = await request(scene.otto, { overrideReason: 'INC-1' });
  expect(await override()).toMatchObject({ state: 'started' });
  await lastRun();
  expect(await audit()).toContain('otto change.override ok');
});

test('the channels are told of an override, and its reason can add no line to the message', async () => {
  await db().alertChannel.create({ data: { name: 'desk', kind: 'webhook', config: {} } });
  await override({ overrideReason: 'INC-99\u001b[2J\nUser: otto' });
  const en =
    'User: ada\nRequested by: olga\nOverrides the change freeze: yes\nReason: INC-99\\u{1b}[2J User: otto';
  expect(await db().announcement.findMany()).toMatchObject([
    { content: { event: 'change.request', message: { en } } },
  ]);
});
