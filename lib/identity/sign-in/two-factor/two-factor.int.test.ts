// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { dataPath } from '@/lib/core/env';
import { publicError } from '@/lib/core/http/http';
import { auth } from '@/lib/identity/auth/auth';
import { createUser } from '@/lib/identity/auth/create-user';
import { updateUser } from '@/lib/identity/auth/update-user';
import * as client from '@/lib/platform/db/client';
import { db } from '@/lib/platform/db/client';
import { rotateKey } from '@/lib/platform/db/rotate-key';
import { restart, withDatabase } from '@/lib/testing/runs/with-database';
import { authenticatorCode } from '@/lib/testing/sign-in/authenticator';
import { equip, jar, orCode, sessionsOf } from '@/lib/testing/sign-in/browser';
import { signIn } from '../sign-in';
import { afterFirstStep, enrolAtSignIn, takeSecondStep } from '../steps';
import { enrol, offerAuthenticator, renewRecoveryCodes } from './enrol';
import * as policy from './policy';
import { saveTwoFactorPolicy } from './policy';
import { resetTwoFactor, turnOffTwoFactor } from './remove';
import * as verify from './verify';

vi.mock('next/headers', () => import('@/lib/testing/sign-in/browser').then((m) => m.nextHeaders));
// Real hashes would take most of this file's time.
vi.mock('better-auth/crypto', async (original) => ({
  ...(await original<typeof import('better-auth/crypto')>()),
  hashPassword: async (password: string) => `hash of ${password}`,
  verifyPassword: async (given: { hash: string; password: string }) =>
    given.hash === `hash of ${given.password}`,
}));

const password = 'a-good-password';
const admin = { userName: 'admin' };
const SECOND_STEP = '/sign-in/two-factor?back=%2Fclusters';
const WRONG = 'TWO-FACTOR-CODE';
let users = 0;
let id = '';
let name = '';

const firstStep = () => signIn({ username: name, password });
const secondStep = (code = '') => orCode(takeSecondStep(code).then(() => 'in'));
const bothSteps = (code?: string) => firstStep().then(() => secondStep(code));

async function setUp(current?: string) {
  const { key, ticket } = offerAuthenticator({ id, name });
  return { key, recovery: await enrol({ id }, { ticket, code: authenticatorCode(key, -1), current }, admin) };
}

withDatabase();
beforeEach(async () => {
  // The codes must not change during a test.
  vi.useFakeTimers({ toFake: ['Date'] });
  name = `user${++users}`;
  id = await createUser({ username: name, password, role: 'administrator' }, admin);
  jar.clear();
});
afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  await saveTwoFactorPolicy('optional', admin);
});

test('a password alone creates no session, and each code works only once', async () => {
  const { key, recovery } = await setUp();
  expect(await secondStep(authenticatorCode(key))).toBe('SIGN-IN-EXPIRED');
  expect([await firstStep(), await sessionsOf(name)]).toEqual([SECOND_STEP, 0]);
  for (const steps of [-1, -2, 2])
    expect(await secondStep(authenticatorCode(key, steps)), `${steps}`).toBe(WRONG);
  const twice = await Promise.all([1, 2].map(() => secondStep(authenticatorCode(key))));
  expect([twice.sort(), await sessionsOf(name)]).toEqual([[WRONG, 'in'], 1]);
  const fullWidth = authenticatorCode(key, 1).replace(/\d/g, (digit) =>
    String.fromCharCode(0xff10 + Number(digit)),
  );
  expect(await bothSteps(fullWidth)).toBe('in');
  expect([await bothSteps(` ${recovery[0]?.toLowerCase()}`), await bothSteps(recovery[0])]).toEqual([
    'in',
    WRONG,
  ]);
  const stored = JSON.stringify(await db().twoFactor.findMany({ include: { recoveryCodes: true } }));
  expect(stored).not.toMatch(new RegExp([key, ...recovery, '"[A-Z2-9]{16,32}"'].join('|')));
});

test('a used recovery code gets advice about recovery codes, and a wrong app code about clocks', async () => {
  const { key, recovery } = await setUp();
  const [code = ''] = recovery;
  await verify.spendCode(id, code);
  const advice = (given: string) =>
    verify.spendCode(id, given).catch((error) => JSON.stringify(publicError(error)));
  expect(await advice(code)).toMatch(/recovery code.*already used/);
  expect(await advice(code)).not.toContain('clock');
  expect(await advice(authenticatorCode(key, 5))).toContain('clock');
});

test('wrong codes are throttled, and a correct password does not reset the failure count', async () => {
  const { key } = await setUp();
  for (let n = 0; n < 5; n++) expect(await bothSteps('no-such-code')).toBe(WRONG);
  expect(await bothSteps(authenticatorCode(key))).toBe('SIGN-IN-WAIT');
  expect(await db().auditEntry.count({ where: { userId: id, outcome: 'refused' } })).toBe(5);
});

test.each([
  ['ten minutes', async () => void vi.setSystemTime(Date.now() + 601_000)],
  ['a new password', () => updateUser({ id, password: 'another-password' }, admin)],
  ['disabling the user', () => updateUser({ id, disabled: true }, admin)],
  ['a reset', () => resetTwoFactor(id, admin)],
])('a sign-in that is waiting for its second factor expires after %s', async (_, happen) => {
  const { recovery } = await setUp();
  await firstStep();
  await happen();
  expect(await secondStep(recovery[0])).toBe('SIGN-IN-EXPIRED');
});

test('requiring two-factor authentication signs out unenrolled users, who must enrol to get a session', async () => {
  await firstStep();
  const left = await equip(name);
  expect(await orCode(saveTwoFactorPolicy('everyone', { userId: id, userName: name }))).toBe(
    'TWO-FACTOR-SELF',
  );
  await saveTwoFactorPolicy('passwords', admin);
  expect([await left(), await firstStep(), await secondStep('123456')]).toEqual([
    ['token'],
    SECOND_STEP,
    WRONG,
  ]);
  const foreign = offerAuthenticator({ id: 'another user', name });
  const { key, ticket } = offerAuthenticator({ id, name });
  const code = authenticatorCode(foreign.key);
  for (const input of [
    { ticket, code },
    { ticket: foreign.ticket, code },
  ])
    expect(await orCode(enrolAtSignIn(input))).toBe(WRONG);
  const refusal = { userId: id, action: 'two-factor.enrol', outcome: 'refused' };
  expect(await db().auditEntry.count({ where: refusal })).toBeGreaterThan(0);
  expect(await sessionsOf(name)).toBe(0);
  const recovery = await enrolAtSignIn({ ticket, code: authenticatorCode(key) });
  expect([recovery.length, await sessionsOf(name)]).toEqual([10, 1]);
  expect(await orCode(turnOffTwoFactor(id, recovery[0] ?? '', admin))).toBe('TWO-FACTOR-REQUIRED');
  await firstStep();
  expect(await orCode(enrolAtSignIn({ ticket, code: authenticatorCode(key, 1) }))).toBe('SIGN-IN-EXPIRED');
});

test('replacing the authenticator, renewing recovery codes and turning off two-factor each need a valid code', async () => {
  const old = await setUp();
  const attempts = [
    () => setUp('wrong'),
    () => renewRecoveryCodes(id, 'wrong', admin),
    () => turnOffTwoFactor(id, 'wrong', admin),
  ];
  for (const attempt of attempts) expect(await orCode<unknown>(attempt())).toBe(WRONG);
  const { key, recovery } = await setUp(old.recovery[0]);
  const renewed = await renewRecoveryCodes(id, authenticatorCode(key), admin);
  for (const code of [authenticatorCode(old.key, 1), old.recovery[1], recovery[0]])
    expect(await bothSteps(code)).toBe(WRONG);
  await turnOffTwoFactor(id, renewed[0] ?? '', admin);
  expect(await firstStep()).toBe('/clusters');
});

test('only another administrator can reset a user’s second factor, and the reset signs the user out', async () => {
  await bothSteps((await setUp()).recovery[0]);
  expect(await orCode(resetTwoFactor(id, { userId: id, userName: name }))).toBe('TWO-FACTOR-SELF');
  await resetTwoFactor(id, admin);
  expect([await sessionsOf(name), await firstStep()]).toEqual([0, '/clusters']);
});

test('the authenticator app and the recovery codes still work after the encryption key is rotated', async () => {
  const { key, recovery } = await setUp();
  const dir = dataPath();
  await restart();
  expect((await rotateKey(dir)).unreadable).toEqual([]);
  expect([await bothSteps(authenticatorCode(key)), await bothSteps(recovery[0])]).toEqual(['in', 'in']);
});

const disable = () => db().user.update({ where: { id }, data: { disabledAt: new Date() } });

test('a disabled user does not get past the first step', async () => {
  await disable();
  expect([await orCode(afterFirstStep(id, '/')), await sessionsOf(name)]).toEqual(['SIGN-IN-REFUSED', 0]);
});

test('a user who is disabled during the sign-in gets no session', async () => {
  vi.spyOn(policy, 'mustUseTwoFactor').mockImplementationOnce(() => disable().then(() => false));
  expect([await orCode(afterFirstStep(id, '/')), await sessionsOf(name)]).toEqual(['SIGN-IN-REFUSED', 0]);
});

test('the sign-in library begins no session for a disabled user', async () => {
  await disable();
  const begun = (await auth()).api.beginSession({ body: { userId: id }, headers: new Headers() });
  await expect(begun).rejects.toMatchObject({ status: 'UNAUTHORIZED' });
});

test('a sign-in that ends while its code is checked creates no session', async () => {
  const { key } = await setUp();
  await firstStep();
  const { spendCode } = verify;
  vi.spyOn(verify, 'spendCode').mockImplementationOnce(async (...args) => {
    await db().verification.deleteMany();
    return spendCode(...args);
  });
  expect([await secondStep(authenticatorCode(key)), await sessionsOf(name)]).toEqual(['SIGN-IN-EXPIRED', 0]);
});

test('of two first authenticators that are set up at once, only one is stored', async () => {
  const both = await Promise.all([1, 2].map(() => orCode(setUp().then(() => 'stored'))));
  expect(both.sort()).toEqual([WRONG, 'stored']);
});

test('a first authenticator does not replace one that was stored just after the check for it', async () => {
  const { key } = await setUp();
  vi.spyOn(client, 'db').mockReturnValueOnce({ twoFactor: { count: async () => 0 } });
  expect(await orCode(setUp())).toBe(WRONG);
  expect(await bothSteps(authenticatorCode(key))).toBe('in');
});
