// @needs hosts=0
import { beforeEach, expect, test, vi } from 'vitest';
import { shownEntry } from '@/lib/audit-search/shown-entry';
import { db } from '@/lib/platform/db/client';
import { addUser, monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { asUser } from '@/lib/testing/saves';
import { approveRequest } from './decide';
import { processRequests } from './scheduler';
import { changeSetting } from './setting-requests';

const { scene, request, setRules, runs } = withStubbedRestart();
const note = 'CHG-29';

beforeEach(() => setRules({ ...tradingHours, approval: true }));

const ask = (startAt?: string) => request({ ...scene.olga, note }, { startAt });
const call = (who: string, name: string, { clusterId, id }, fields = {}) =>
  outcome(asUser(scene[who].userId, name, { clusterId, requestId: id, ...fields }));

/** Returns the entries after the request's own, each of which must have its note. */
async function entries(): Promise<string[]> {
  for (const { id } of await runs()) await ended(id);
  const rows = await db().auditEntry.findMany({
    where: { objectId: scene.clusterId },
    orderBy: { id: 'asc' },
  });
  return rows.slice(2).map(({ userName, action, details }) => {
    expect(details.note, action).toBe(note);
    const line = [userName, action, details.requester, details.approver, details.comment].join(' ');
    // `asUser` names users by their numbered ids.
    return line.replace(/-\d+/g, '').trim();
  });
}

test('an approved request that is blocked tells who asked, who approved and how it ended', async () => {
  await call('otto', 'approveRequest', await ask(monday('16:00')), { note: 'Go' });
  await db().user.update({ where: { id: scene.olga.userId }, data: { role: 'viewer' } });
  await processRequests();
  expect(await entries()).toEqual(['otto change.approve olga  Go', 'schedule change.blocked olga otto']);
});

test.each([
  ['otto', 'rejectRequest', 'change.rejected'],
  ['olga', 'withdrawRequest', 'change.withdrawn'],
  ['olga', 'approveRequest', 'change.approve'],
  ['otto', 'withdrawRequest', 'access.denied'],
])('the entry of %s’s %s has the request’s note beside the comment', async (who, name, action) => {
  await call(who, name, await ask(), { note: 'Mine' });
  expect(await entries()).toEqual([`${who} ${action} olga  Mine`]);
});

test('an expired request keeps its note', async () => {
  await ask();
  vi.setSystemTime(monday('10:00', 4));
  await processRequests();
  expect(await entries()).toEqual(['schedule change.expired olga']);
});

test('an override and the start have the note and the parties', async () => {
  const which = await ask();
  await call('ada', 'approveRequest', which, { overrideReason: 'Urgent', note: 'Now' });
  await call('otto', 'approveRequest', which);
  expect(await entries()).toEqual([
    'ada change.request olga  Now',
    'otto change.approve olga',
    'ada change.override olga otto',
    'olga run.create olga otto',
    'olga change.started olga otto',
    'olga run.succeeded',
  ]);
});

test('an applied setting names its requester and its approver', async () => {
  const { clusterId, ada, otto } = scene;
  const unlock = changeSetting({ kind: 'unlock', input: { clusterId, reason: note } }, ada);
  const id = await unlock.catch(({ detail }) => detail.requestId);
  await approveRequest({ clusterId, id, note: 'Go' }, otto);
  expect(await entries()).toEqual(['otto change.approve ada  Go', 'ada change.unlock ada otto']);
});

test('a denial names the reviewed operation, or the last parameter of its path', async () => {
  const { userId } = await addUser('vic', 'viewer');
  await outcome(
    asUser(userId, 'reviewOperation', { kind: 'restart', input: { clusterId: scene.clusterId } }),
  );
  await outcome(asUser(userId, 'resetAlertRule', { kind: 'disk-low' }));
  const rows = await db().auditEntry.findMany({ where: { userId }, orderBy: { id: 'asc' } });
  expect(rows.map((row) => shownEntry(row, 'en').sentence)).toEqual([
    'Attempt a change that is not allowed: Start “restart”',
    'Attempt a change that is not allowed: Reset alert rule disk-low',
  ]);
});
