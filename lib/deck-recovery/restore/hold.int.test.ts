// @needs hosts=0
// A restore into an empty directory, where no replaced database can help.
import { readdirSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { approveRequest } from '@/lib/change-control/decide';
import { requestHold } from '@/lib/change-control/hold';
import { updateUser } from '@/lib/identity/auth/update-user';
import { afterFirstStep } from '@/lib/identity/sign-in/steps';
import { createToken, tokenSettings } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';
import { restoreHold } from '@/lib/platform/settings/restore-hold';
import { outcome } from '@/lib/testing/outcome';
import { requestTo, tokenAnswer, userNamed } from '@/lib/testing/released-access';
import { admin, atStartTime, confirm, items, withRestorableDeck } from '@/lib/testing/restorable-deck';
import { dirForTest } from '@/lib/testing/temp-dir';
import { writeAutomaticBackup } from '@/server/database/backup.mjs';
import { announceHold, confirmHeld } from './confirm';
import { restoreBackup } from './restore-backup';

vi.mock('next/headers', () => import('@/lib/testing/sign-in/browser').then((m) => m.nextHeaders));

const { deck, backUp, restore } = withRestorableDeck();

let printed: string;
beforeEach(async () => {
  const channel = { name: 'on-call', kind: 'webhook', config: {}, updatedAt: new Date() };
  await db().alertChannel.create({ data: channel });
  await db().changePolicy.updateMany({ data: { unlockedUntil: new Date(Date.now() + 3_600_000) } });
  printed = await restore(await backUp(), `${deck.work}/new`);
});

test('names the administrator who can sign in, and everything that waits', async () => {
  expect(printed).toContain('no earlier database');
  expect(printed).toMatch(/Only admin can sign in.*deck reset-password admin/);
  expect(printed).toContain('Users on hold: 4. API tokens on hold: 3. Requests on hold: 2.');
  const kinds = 'request request user user user user token token token retention drill clean-up deck-backups';
  expect((await items()).map(({ kind }) => kind).join(' ')).toBe(kinds);
  expect((await db().changePolicy.findFirstOrThrow()).unlockedUntil).toBeNull();
});

const signIns = async (...names: string[]) => {
  const results = [];
  for (const name of names) results.push(await outcome(afterFirstStep((await userNamed(name)).userId, '/')));
  return results;
};
const HELD = 'SIGN-IN-HELD';

test('only the named administrator signs in until the others are confirmed, whatever their sign-in method', async () => {
  expect(await signIns('admin', 'ada', 'otto', 'dana')).toEqual(['done', HELD, HELD, HELD]);
  await updateUser({ id: (await userNamed('vera')).userId, disabled: true }, await admin());
  expect((await items()).filter(({ kind }) => kind === 'user')).toMatchObject([
    { title: { en: 'User ada' }, detail: { en: 'Administrator' } },
    { title: { en: 'User dana' }, detail: { en: 'Roles per cluster · prod: Operator · LDAP' } },
    { title: { en: 'User otto' } },
  ]);
  await confirm('user');
  expect(await signIns('ada', 'otto', 'dana', 'vera')).toEqual(['done', 'done', 'done', 'SIGN-IN-REFUSED']);
  expect(await tokenAnswer(deck.secrets.deploy)).toContain('on hold');
});

test('a second restore holds the administrator of the first', async () => {
  expect(await restore(await backUp('again'), deck.data, 'ada')).toContain('Only ada can sign in');
  expect(await signIns('admin', 'ada')).toEqual([HELD, 'done']);
});

test('a restore changes nothing if no administrator is named', async () => {
  const file = await backUp('again');
  const into = dirForTest('deck-unnamed-');
  const choose = (names: string[]) => Promise.reject(new Error(names.join(' or ')));
  await expect(restoreBackup(file, into, { root: '.', choose })).rejects.toThrow('ada or admin');
  expect(readdirSync(into).filter((name) => name !== 'packages')).toEqual([]);
});

test('a token works only once it is confirmed, and each use before that is audited', async () => {
  expect(await tokenAnswer(deck.secrets.ci)).toContain('on hold');
  expect((await requestHold(await requestTo('stop')))?.en).toContain('on hold after a restore');
  expect(await db().auditEntry.findMany({ where: { action: 'api-token.denied' } })).toMatchObject([
    { objectName: 'ci', outcome: 'refused' },
  ]);
  const actor = await admin();
  const { rows } = await tokenSettings(actor.userId, { deck: 'administrator', clusters: {} });
  expect(rows.map(({ state }) => state).sort()).toEqual(['held', 'held', 'held', 'revoked']);
  const fresh = await createToken({ name: 'new', role: 'viewer', clusterIds: null, days: 1 }, actor);
  expect(await tokenAnswer(fresh.secret)).toBe('works');

  const ci = (await items()).filter(({ title }) => title.en === 'API token ci of admin');
  const input = { restoredAt: (await restoreHold())?.restoredAt ?? '', items: ci };
  expect(await outcome(confirmHeld({ ...input, restoredAt: 'earlier' }, actor))).toBe('RESTORE-NOT-HELD');
  await confirmHeld(input, actor);
  expect(await outcome(confirmHeld(input, actor))).toBe('RESTORE-NOT-HELD');
  expect(await tokenAnswer(deck.secrets.ci)).toBe('works');
  expect(await tokenAnswer(deck.secrets.deploy)).toContain('on hold');
});

test('a request can be neither started nor approved until it is confirmed', async () => {
  expect(await atStartTime()).toBe('scheduled');
  const { id, clusterId } = await requestTo('restart');
  expect(await outcome(approveRequest({ id, clusterId }, await admin()))).toBe('CHANGE-HELD');
  expect(await db().run.count()).toBe(0);
  await confirm('request');
  expect(await atStartTime()).toBe('started');
});

test('a request that is not confirmed in time closes with that reason', async () => {
  expect(await atStartTime(3_600_000)).toBe('missed');
  expect((await requestTo('stop')).error).toMatchObject({ code: 'CHANGE-MISSED-ON-HOLD' });
});

test('a confirmed request waits for the token that made it', async () => {
  const { id, requester } = await requestTo('stop');
  const token = await db().apiToken.findFirstOrThrow({
    where: { name: 'deploy' },
    select: { id: true, name: true },
  });
  await db().changeRequest.update({ where: { id }, data: { requester: { ...Object(requester), token } } });
  await confirm('request');
  expect(await atStartTime()).toBe('scheduled');
  await confirm('token');
  expect(await atStartTime()).toBe('started');
});

test('Deck keeps backing itself up, but deletes no backup until that is confirmed', async () => {
  vi.stubEnv('DECK_BACKUP_KEEP', '1');
  const daily = async (day: number) => {
    await writeAutomaticBackup(deck.data, 'daily', new Date(`2030-01-0${day}`));
    return readdirSync(`${deck.data}/backups`).length;
  };
  expect([await daily(1), await daily(2)]).toEqual([1, 2]);
  await confirm('deck-backups');
  expect(await daily(3)).toBe(1);
  vi.unstubAllEnvs();
});

test('the hold is announced daily, and each confirmation is audited and announced', async () => {
  const announceIn = (hours: number) => announceHold(new Date(Date.now() + hours * 3_600_000));
  for (const hours of [0, 1, 25]) await announceIn(hours);
  await confirm();
  await announceIn(50);
  const sent = await db().announcement.findMany({ orderBy: { createdAt: 'asc' } });
  expect(sent.map(({ content }) => Object(content).event)).toEqual([
    'deck.restore',
    'deck.restore',
    'deck.restore-confirm',
  ]);
  expect(await db().auditEntry.count({ where: { action: 'deck.restore-confirm', userName: 'admin' } })).toBe(
    13,
  );
  expect(await items()).toEqual([]);
});
