// @needs hosts=0 openssl
import { Agent, fetch } from 'undici';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createFirstAdministrator } from '@/lib/identity/auth/create-user';
import { cookiePrefix } from '@/lib/identity/auth/session-cookie';
import { db } from '@/lib/platform/db/client';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { equip, jar, orCode, sessionsOf, userNamed } from '@/lib/testing/sign-in/browser';
import { type IdentityProvider, startIdentityProvider } from '@/lib/testing/sign-in/oidc-provider';
import { checkUsers } from '../check-users';
import { saveProvider, testProvider } from '../configure';
import { providerView } from '../providers';
import type { OidcConfig } from '../schemas';
import { saveTwoFactorPolicy } from '../two-factor/policy';
import { redirectUri } from './client';
import { finishOidc, oidcFailure, startOidc } from './flow';

vi.mock('next/headers', () => import('@/lib/testing/sign-in/browser').then((m) => m.nextHeaders));

const admin = { userName: 'admin' };
const everything = ['session', 'stream', 'token'];
let usual: IdentityProvider;
let provider: IdentityProvider;

function form(change: Partial<OidcConfig> = {}, secret = provider.clientSecret) {
  const { issuer, ca, clientId } = provider;
  const config: OidcConfig = {
    issuer,
    ca,
    clientId,
    label: '',
    scopes: '',
    askConsent: true,
    nameClaim: 'preferred_username',
    groupsClaim: 'groups',
    mappings: [
      { group: '运维', role: 'operator', clusterIds: null },
      { group: 'admins', role: 'administrator', clusterIds: null },
    ],
    ...change,
  };
  return { enabled: true, confirmed: true, secret, config };
}

/** Signs in at the provider as a browser would; returns the query that it sends back. */
async function authorize(account: string): Promise<URLSearchParams> {
  const dispatcher = new Agent({ connect: { ca: provider.ca } });
  const cookies: string[] = [];
  let url = await startOidc('/hosts');
  for (let hop = 0; hop < 5 && url.startsWith(provider.issuer); hop++) {
    const post = url.includes('/interaction/') && { method: 'POST', body: `account=${account}` };
    const response = await fetch(url, {
      dispatcher,
      redirect: 'manual',
      headers: { cookie: cookies.join('; ') },
      ...post,
    });
    cookies.unshift(...response.headers.getSetCookie().map((cookie) => cookie.split(';')[0] ?? ''));
    url = new URL(response.headers.get('location') ?? '', url).href;
  }
  await dispatcher.destroy();
  return new URL(url).searchParams;
}

async function finish(query: URLSearchParams) {
  const next = await finishOidc(query);
  return next.includes('failed') ? (await oidcFailure.read())?.code : next;
}

async function enter(name: string, claims: object = { groups: ['运维'] }) {
  provider.accounts.set(name, { preferred_username: name, ...claims });
  return finish(await authorize(name));
}

withDatabase();
beforeAll(async () => {
  await createFirstAdministrator({ username: 'admin', password: 'a-local-password' });
  usual = await startIdentityProvider(redirectUri());
});
beforeEach(async () => {
  provider = usual;
  provider.outage.paths = undefined;
  await saveProvider('oidc', form(), admin);
});
afterAll(() => usual.remove());

test('roles follow the groups at the provider, across rotating refresh tokens', async () => {
  expect(await enter('王芳')).toBe('/hosts');
  expect(await userNamed('王芳')).toMatchObject({ role: 'operator', source: 'oidc' });
  const left = await equip('王芳');
  await Promise.all([checkUsers('oidc'), checkUsers('oidc')]);
  expect(await left()).toEqual(everything);
  provider.accounts.set('王芳', { groups: 'admins' });
  await checkUsers('oidc');
  expect((await userNamed('王芳')).role).toBe('administrator');
  provider.accounts.set('王芳', {});
  await checkUsers('oidc');
  expect(await left()).toEqual(['paused token']);
});

test('a provider outage revokes no access, but a deleted account loses sessions, streams and tokens', async () => {
  await enter('bob');
  const left = await equip('bob');
  await db().externalIdentity.updateMany({ data: { confirmedAt: new Date(Date.now() - 13 * 3_600_000) } });
  for (const paths of [/./, /^\/token/, /^\/me/, /^\/jwks/]) {
    provider.outage.paths = paths;
    await checkUsers('oidc');
    expect((await providerView('oidc'))?.checkError, String(paths)).toBeDefined();
  }
  provider.outage.paths = undefined;
  await saveProvider('oidc', form({}, 'a wrong secret'), admin);
  await checkUsers('oidc');
  await saveProvider('oidc', form(), admin);
  await checkUsers('oidc');
  expect([await left(), (await providerView('oidc'))?.checkError]).toEqual([everything, undefined]);
  provider.accounts.delete('bob');
  await checkUsers('oidc');
  expect(await left()).toEqual(['paused token']);
  await db().externalIdentity.updateMany({ where: { lostAt: { not: null } }, data: { lostAt: new Date(0) } });
  await checkUsers('oidc');
  expect(await left()).toEqual([]);
  expect([await enter('bob'), await left()]).toEqual(['/hosts', ['session']]);
});

test('without a refresh token, access lasts as long as one session', async () => {
  await saveProvider('oidc', form({ scopes: 'profile groups' }), admin);
  await enter('carl');
  const { id } = await userNamed('carl');
  const left = await equip('carl');
  await checkUsers('oidc');
  expect(await left()).toEqual(everything);
  await db().externalIdentity.update({
    where: { id },
    data: { confirmedAt: new Date(Date.now() - 13 * 3_600_000) },
  });
  await checkUsers('oidc');
  expect([await left(), (await userNamed('carl')).disabledAt]).toEqual([['paused token'], expect.any(Date)]);
  expect([await enter('carl'), (await userNamed('carl')).disabledAt]).toEqual(['/hosts', null]);
});

test('a matching user name or e-mail address gives no access to another account', async () => {
  await enter('dora');
  for (const name of ['admin', 'ＡＤＭＩＮ', 'ad\u200bmin', 'Dora'])
    expect(await enter('mallory', { preferred_username: name, groups: ['运维'] }), name).toBe(
      'SIGN-IN-NAME-TAKEN',
    );
  expect(await enter('mallory', { email: 'admin@deck.invalid', groups: ['运维'] })).toBe('/hosts');
  expect(await enter('mallory', { preferred_username: 'admin', groups: ['运维'] })).toBe('/hosts');
  expect([await sessionsOf('admin'), await sessionsOf('dora'), await sessionsOf('mallory')]).toEqual([
    0, 1, 2,
  ]);
});

test('an authorisation response works only once, and only in the browser that requested it', async () => {
  provider.accounts.set('emma', { preferred_username: 'emma', groups: ['运维'] });
  const foreign = await authorize('emma');
  const own = await authorize('emma');
  const cookie = jar.get(`${cookiePrefix()}.oidc`) ?? '';
  const withQuery = (name: string) =>
    new URLSearchParams({ ...Object.fromEntries(own), [name]: foreign.get(name) ?? '' });
  expect(await finish(withQuery('state'))).toBe('SIGN-IN-EXPIRED');
  expect(await finish(withQuery('code'))).toBe('SIGN-IN-EXPIRED');
  for (const outcome of ['/hosts', 'SIGN-IN-EXPIRED']) {
    jar.set(`${cookiePrefix()}.oidc`, cookie);
    expect(await finish(own)).toBe(outcome);
  }
  expect(await finish(await authorize('nobody'))).toBe('OIDC-DENIED');
  expect(await enter('guest', { groups: ['other'] })).toBe('SIGN-IN-NO-ROLE');
});

test('a lost refresh reply pauses tokens until the next sign-in, and a lasting failure pauses them too', async () => {
  await enter('ivan');
  const left = await equip('ivan');
  const { id } = await userNamed('ivan');
  const { refreshTokenSealed } = await db().externalIdentity.findUniqueOrThrow({ where: { id } });
  await checkUsers('oidc');
  await db().externalIdentity.update({ where: { id }, data: { refreshTokenSealed } });
  await checkUsers('oidc');
  expect(await left()).toEqual(['paused token']);
  expect([await enter('ivan'), await left()]).toEqual(['/hosts', ['session', 'token']]);

  await saveProvider('oidc', form({}, 'an expired secret'), admin);
  await db().externalIdentity.update({ where: { id }, data: { confirmedAt: new Date(0) } });
  await checkUsers('oidc');
  expect(await left()).toEqual(['paused token']);
  await saveProvider('oidc', form(), admin);
  await checkUsers('oidc');
  expect(await left()).toEqual(['token']);
});

test('a provider may put nested groups in the ID token and expect the secret in the body', async () => {
  await enter('frank');
  const left = await equip('frank');
  provider = await startIdentityProvider(redirectUri(), {
    conformIdTokenClaims: false,
    clientAuthMethods: ['client_secret_post'],
    clientDefaults: { token_endpoint_auth_method: 'client_secret_post' },
  });
  onTestFinished(provider.remove);
  provider.outage.paths = /^\/me/;
  expect(await orCode(saveProvider('oidc', form({}, ''), admin))).toBe('SIGN-IN-RETYPE');
  await saveProvider('oidc', form({ groupsClaim: 'realm_access.roles' }), admin);
  expect(await left()).toEqual(['paused token']);
  expect(await db().externalIdentity.count({ where: { refreshTokenSealed: { not: null } } })).toBe(0);
  expect(await enter('gina', { realm_access: { roles: ['admins'] } })).toBe('/hosts');
});

test('a second factor is required after OIDC sign-in only if the policy covers all users', async () => {
  onTestFinished(() => saveTwoFactorPolicy('optional', admin));
  await saveTwoFactorPolicy('passwords', admin);
  expect(await enter('hans')).toBe('/hosts');
  await saveTwoFactorPolicy('everyone', admin);
  expect([await enter('hans'), await sessionsOf('hans')]).toEqual(['/sign-in/two-factor?back=%2Fhosts', 0]);
});

test('the connection test reports the matching error code for each misconfiguration', async () => {
  const codes = (change: Partial<OidcConfig>, secret?: string) =>
    orCode(
      testProvider('oidc', form(change, secret), admin).then(({ findings }) =>
        findings.map(({ rule }) => rule).join(),
      ),
    );
  const cases: [string, Partial<OidcConfig>, string?][] = [
    ['', {}],
    ['SIGN-IN-CERTIFICATE', { ca: '' }],
    ['OIDC-DISCOVERY', { issuer: `${provider.issuer}/realms/wrong` }],
    ['OIDC-CLIENT', {}, 'wrong'],
    ['OIDC-CLIENT', { clientId: 'wrong' }],
    ['OIDC-GROUPS', { groupsClaim: 'teams' }],
    ['OIDC-REFRESH', { scopes: 'profile groups' }],
    ['SIGN-IN-SETTINGS', { issuer: 'ftp://127.0.0.1' }],
  ];
  for (const [code, change, secret] of cases)
    expect.soft(await codes(change, secret), JSON.stringify(change)).toBe(code);
  provider = await startIdentityProvider('https://127.0.0.1/elsewhere');
  onTestFinished(provider.remove);
  expect(await codes({})).toBe('OIDC-REDIRECT');
});
