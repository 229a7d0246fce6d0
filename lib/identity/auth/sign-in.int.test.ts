// @needs hosts=0
import { afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { signIn } from '@/lib/identity/sign-in/sign-in';
import { authenticate } from '@/lib/identity/tokens/authenticate';
import { createToken } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';
import { withKey } from '@/lib/platform/secrets/seal';
import { HOLD_SETTING } from '@/lib/platform/settings/restore-hold';
import { holdOnly } from '@/lib/testing/restore-hold';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { auth } from './auth';
import { changeOwnPassword } from './change-own-password';
import { createFirstAdministrator, createUser } from './create-user';
import { currentUser, requireUser } from './session';
import { cookiePrefix, nameCookies } from './session-cookie';
import { deleteUser, updateUser } from './update-user';

const hashing = vi.hoisted(() => ({ now: 0, max: 0, verified: 0 }));
vi.mock('better-auth/crypto', async (original) => {
  // Real hashing would make this the slowest test, and only the timing of the calls matters here.
  const hashed = async (password: string) => {
    hashing.max = Math.max(hashing.max, ++hashing.now);
    await new Promise(setImmediate);
    hashing.now--;
    return `hash of ${password}`;
  };
  return {
    ...(await original<typeof import('better-auth/crypto')>()),
    hashPassword: hashed,
    verifyPassword: async ({ hash, password }: { hash: string; password: string }) => {
      hashing.verified++;
      return (await hashed(password)) === hash;
    },
  };
});
const request = vi.hoisted(() => ({ headers: new Headers() }));
vi.mock('next/headers', () => ({ headers: async () => request.headers }));

const password = 'a-good-password';
const admin = { userName: 'deck-admin' };

withDatabase();
beforeAll(async () => {
  await createFirstAdministrator({ username: 'Deck-Admin', password });
  await createUser({ username: 'otto', password, role: 'operator' }, admin);
});
beforeEach(() => {
  request.headers = new Headers({ 'x-forwarded-for': '10.1.1.1' });
  Object.assign(hashing, { now: 0, max: 0, verified: 0 });
});
afterEach(async () => {
  await db().signInThrottle.deleteMany();
});

const code = (username: string, given = password) =>
  signIn({ username, password: given }).then(
    () => 'in',
    (error) => error.code as string,
  );

test('created users can sign in, and the username is case-insensitive', async () => {
  for (const name of ['Deck-Admin', 'deck-admin', 'otto']) expect(await code(name)).toBe('in');
});

test('an unknown username and a wrong password return the same error, and both are audited', async () => {
  const told = (username: string) =>
    signIn({ username, password: 'a-wrong-one' }).catch(({ code, text }) => ({ code, text }));
  expect(await told('otto')).toEqual(await told('nobody'));
  const noted = await db().auditEntry.findMany({ where: { outcome: 'refused' } });
  expect(noted.map(({ userName, action }) => `${userName} ${action}`).sort()).toEqual([
    'nobody session.sign-in',
    'otto session.sign-in',
  ]);
  for (const { details } of noted)
    expect(details).toMatchObject({ reason: { en: 'Incorrect user name or password.' } });
});

/** Signs in, so that the following requests use this account's session. */
async function begin(username: string): Promise<void> {
  const { headers } = await (await auth()).api.signInUsername({
    body: { username, password },
    returnHeaders: true,
  });
  const cookie = headers.getSetCookie().map((each) => each.split(';')[0]);
  request.headers = new Headers({ cookie: cookie.join('; ') });
}

test('a session is no longer valid after it expires', async () => {
  await begin('otto');
  expect(await currentUser()).toMatchObject({ name: 'otto' });
  await db().session.updateMany({ data: { expiresAt: new Date(Date.now() - 1) } });
  expect(await currentUser()).toBeUndefined();
  await expect(requireUser('viewer')).rejects.toMatchObject({ code: 'AUTH-REQUIRED' });
});

test('an older session is renewed by an action or route, but not by a page, which cannot set the cookie', async () => {
  await begin('otto');
  const renew = vi.spyOn((await auth()).api, 'getSession');
  const where = { id: (await requireUser('viewer')).sessionId };
  expect(renew).not.toHaveBeenCalled();
  renew.mockRestore();
  const expiry = async () => (await db().session.findUniqueOrThrow({ where })).expiresAt.getTime();
  const first = await expiry();
  await db().session.update({ where, data: { expiresAt: new Date(first - 15 * 60_000) } });
  expect(await currentUser()).toMatchObject({ name: 'otto' });
  expect(await expiry()).toBe(first - 15 * 60_000);
  expect(await requireUser('viewer')).toMatchObject({ name: 'otto' });
  expect(await expiry()).toBeGreaterThanOrEqual(first);
});

test('a stored token is not accepted without its signature', async () => {
  await begin('otto');
  const where = { id: (await currentUser())?.sessionId ?? '' };
  const { token } = await db().session.findUniqueOrThrow({ where });
  for (const signature of ['', '.', '.%', `.${'A'.repeat(43)}%3D`]) {
    request.headers = new Headers({ cookie: `${cookiePrefix()}.session_token=${token}${signature}` });
    expect(await currentUser()).toBeUndefined();
  }
});

test('another Deck on the same host name has other cookies, even if it was restored from this one’s backup', async () => {
  await begin('otto');
  const own = cookiePrefix();
  const cookie = request.headers.get('cookie');
  expect(cookie).toMatch(new RegExp(`^${own}\\.session_token=`));
  const other = withKey(Buffer.alloc(32, 1), cookiePrefix);
  expect(other).not.toBe(own);
  request.headers = new Headers({ cookie: `${other}.session_token=theirs; ${cookie}` });
  // As a restart or a standby does.
  await nameCookies();
  expect(await currentUser()).toMatchObject({ name: 'otto' });
  onTestFinished(async () => {
    await db().setting.delete({ where: { key: HOLD_SETTING } });
    await nameCookies();
  });
  const value = { held: [], restoredAt: new Date().toISOString() };
  await db().setting.create({ data: { key: HOLD_SETTING, value } });
  await nameCookies();
  expect(cookiePrefix()).not.toBe(own);
});

test('the next request of a session sees a new role, and a disabled account', async () => {
  const id = await createUser({ username: 'rita', password, role: 'operator' }, admin);
  await begin('rita');
  expect((await currentUser())?.access).toEqual({ deck: 'operator', clusters: {} });
  const { clusterId } = await storeCluster(
    defaultHaSpec([1, 2, 3].map((n) => ({ name: `h${n}`, address: `127.0.0.${n}` }))),
  );
  await db().user.update({
    where: { id },
    data: { role: 'none', grants: { create: { clusterId, role: 'operator' } } },
  });
  expect((await currentUser())?.access).toEqual({ clusters: { [clusterId]: 'operator' } });
  await db().user.update({ where: { id }, data: { disabledAt: new Date() } });
  expect(await currentUser()).toBeUndefined();
});

test('the last administrator cannot be demoted, disabled or deleted', async () => {
  const { id } = await db().user.findFirstOrThrow({ where: { role: 'administrator' } });
  for (const change of [{ role: 'viewer' as const }, { disabled: true }])
    await expect(updateUser({ id, ...change }, admin)).rejects.toMatchObject({ code: 'USER-LAST-ADMIN' });
  await expect(deleteUser(id, admin)).rejects.toMatchObject({ code: 'USER-LAST-ADMIN' });
});

test('a deleted user is signed out and cannot sign in again, and users cannot delete their own account', async () => {
  const id = await createUser({ username: 'gone', password, role: 'viewer' }, admin);
  await begin('gone');
  await expect(deleteUser(id, { ...admin, userId: id })).rejects.toMatchObject({ code: 'USER-SELF' });
  expect(await currentUser()).toBeDefined();
  await deleteUser(id, admin);
  expect(await currentUser()).toBeUndefined();
  expect(await code('gone')).toBe('SIGN-IN-REFUSED');
});

test('changing your own password requires the current one and ends all your sessions', async () => {
  const id = await createUser({ username: 'vera', password, role: 'viewer' }, admin);
  const sessions = () => db().session.count({ where: { userId: id } });
  await begin('vera');
  await begin('vera');
  expect(await sessions()).toBe(2);
  const change = (current: string) => changeOwnPassword(id, { current, next: 'another-good-one' }, admin);
  await expect(change('not-the-present-one')).rejects.toMatchObject({ code: 'PASSWORD-WRONG' });
  expect(await currentUser()).toBeDefined();
  await change(password);
  expect(await currentUser()).toBeUndefined();
  expect(await sessions()).toBe(0);
  expect([await code('vera'), await code('vera', 'another-good-one')]).toEqual(['SIGN-IN-REFUSED', 'in']);
});

test('checks only twenty of thirty concurrent sign-ins from one address, one at a time', async () => {
  const guesses = Array.from({ length: 28 }, (_, at) => `guess-${at}`);
  const told = await Promise.all(['otto', 'deck-admin', ...guesses].map((name) => code(name, 'a-wrong-one')));
  expect(told.filter((each) => each === 'SIGN-IN-REFUSED')).toHaveLength(20);
  expect(told.filter((each) => each === 'SIGN-IN-WAIT')).toHaveLength(10);
  expect(hashing.max).toBe(1);
});

test('one person’s wrong passwords do not make a colleague at the same address wait', async () => {
  for (let n = 0; n < 30; n++) await code('otto', 'wrong-password');
  expect([await code('otto'), await code('deck-admin')]).toEqual(['SIGN-IN-WAIT', 'in']);
});

test('signing in does not earn an address more guesses, but waiting does', async () => {
  for (let n = 0; n < 19; n++) await code(`guess-${n}`);
  expect([await code('otto'), await code('otto')]).toEqual(['in', 'in']);
  expect([await code('one-more'), await code('too-many')]).toEqual(['SIGN-IN-REFUSED', 'SIGN-IN-WAIT']);
  await db().signInThrottle.updateMany({ data: { blockedUntil: new Date(Date.now() - 1) } });
  expect([await code('later'), await code('otto')]).toEqual(['SIGN-IN-REFUSED', 'in']);
});

test('a reset password permanently revokes the user’s tokens, and a password that the user changes does not', async () => {
  const userId = await createUser({ username: 'tina', password, role: 'viewer' }, admin);
  const input = { name: 'ci', role: 'viewer', clusterIds: null, days: 1 } as const;
  const { secret } = await createToken(input, { userId, userName: 'tina' });
  await changeOwnPassword(userId, { current: password, next: 'another-good-one' }, admin);
  expect(await authenticate(secret)).toMatchObject({ userId });
  await updateUser({ id: userId, disabled: true }, admin);
  await updateUser({ id: userId, password, disabled: false }, admin);
  await expect(authenticate(secret)).rejects.toThrow('was revoked');
  expect(await db().auditEntry.count({ where: { action: 'api-token.revoke', objectName: 'ci' } })).toBe(1);
});

test('only the right password learns of a hold, which a new password or enabling the user lifts', async () => {
  const id = await createUser({ username: 'hugo', password, role: 'viewer' }, admin);
  await holdOnly(`user:${id}`);
  await updateUser({ id, role: 'operator', disabled: false }, admin);
  expect([await code('hugo', 'a-wrong-one'), await code('hugo')]).toEqual([
    'SIGN-IN-REFUSED',
    'SIGN-IN-HELD',
  ]);
  expect(await db().session.count({ where: { userId: id } })).toBe(0);
  expect(await db().auditEntry.count({ where: { userId: id, outcome: 'refused' } })).toBe(2);
  await updateUser({ id, password }, admin);
  expect(await code('hugo')).toBe('in');
  await holdOnly(`user:${id}`);
  for (const disabled of [true, false]) await updateUser({ id, disabled }, admin);
  expect(await code('hugo')).toBe('in');
});

test('a password reset by an administrator lifts the lockout after failed sign-ins', async () => {
  for (let n = 0; n < 5; n++) await code('otto', 'wrong-password');
  request.headers = new Headers({ 'x-forwarded-for': '10.1.1.2' });
  expect(await code('otto')).toBe('SIGN-IN-WAIT');
  const { id } = await db().user.findUniqueOrThrow({ where: { username: 'otto' } });
  await updateUser({ id, password }, admin);
  expect(await code('otto')).toBe('in');
});

test('signing in to a disabled account is rejected but still verifies the password hash', async () => {
  const { id } = await db().user.findUniqueOrThrow({ where: { username: 'otto' } });
  await updateUser({ id, disabled: true }, admin);
  expect(await code('otto')).toBe('SIGN-IN-REFUSED');
  expect(hashing.verified).toBe(1);
  expect(await db().session.count({ where: { userId: id } })).toBe(0);
});
