// @needs hosts=0
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import { accounts } from '@/lib/api/requests/accounts';
import { closeAfter } from '@/lib/core/async/closing';
import { db } from '@/lib/platform/db/client';
import { fromServerText } from '@/lib/protocols/dolphindb/errors';
import { type DdbArg, type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { dictionary } from '@/lib/protocols/dolphindb/values';
import { outcome } from '@/lib/testing/outcome';
import { freshDatabase, newCluster } from '@/lib/testing/runs/database';
import { accountsOf, deleteAccount, disableAccount, resetAccountPassword } from './accounts';
import { reviewDisable } from './disable';

const SECURE = 'enhancedSecurityVerification=true\n';
const servers = {
  secure: { version: '3.00.6.3', port: 8848, config: SECURE },
  external: { version: '3.00.6.3', port: 8849, config: 'oauth=1\nthirdPartyAuthenticator=ldapLogin\n' },
  old: { version: '2.00.11.3', port: 8850, config: SECURE },
};
const HOST = '127.0.47.32';
const PASSWORD = 'First-pw-1';
const anna = { userName: 'anna' };

let server: keyof typeof servers;
/** Replaces Deck's calls of a function. `send` makes the real call. */
let faults: Record<string, (send: () => Promise<unknown>, session: DdbSession) => Promise<unknown>>;
let eve: { clusterId: string; name: string };
let made = 0;

const asGuest = async <T>(work: (session: DdbSession) => Promise<T>): Promise<T> =>
  closeAfter(await openSession({ host: HOST, port: servers[server].port }), work);
const asAdmin = <T>(work: (session: DdbSession) => Promise<T>): Promise<T> =>
  asGuest(async (session) => {
    await session.login('admin', '123456');
    return work(session);
  });
const call = (name: string, ...args: DdbArg[]) => asAdmin((session) => session.call(name, args));

vi.mock('@/lib/cluster/installations/sessions/on-leader', () => ({
  onClusterLeader: (_: string, work: (session: DdbSession, own: string) => Promise<unknown>) =>
    asAdmin((session) => {
      const real = session.call.bind(session);
      session.call = (name, ...rest) =>
        (faults[name]?.(() => real(name, ...rest), session) as never) ?? real(name, ...rest);
      return work(session, 'admin');
    }),
}));
vi.mock('@/lib/cluster/records/resolve-cluster', () => ({
  resolveCluster: async () => ({ name: 'demo', spec: { nodes: [] } }),
}));

async function addEve(on: typeof server): Promise<void> {
  server = on;
  eve = { clusterId: await newCluster(), name: `eve${++made}` };
  await call('createUser', eve.name, PASSWORD);
}

async function newToken(user = eve.name): Promise<{ id: string; secret: string }> {
  const { tokenId, token } = dictionary(await call('createAccessToken', user));
  return { id: String(tokenId), secret: String(token) };
}

const works = async (login: (session: DdbSession) => Promise<unknown>) =>
  (await outcome(asGuest(login))) === 'done';
const tokenWorks = ({ secret }: { secret: string }) =>
  works((session) => session.call('authenticateByTicket', [secret]));
const passwordWorks = (password = PASSWORD) => works((session) => session.login(eve.name, password));
const listed = async () => (await accountsOf(eve.clusterId)).accounts.find(({ name }) => name === eve.name);
const lastAudit = () => db().auditEntry.findFirstOrThrow({ orderBy: { id: 'desc' } });
const enable = () => resetAccountPassword({ ...eve, password: 'Second-pw-2' }, anna);
const refuse = () => Promise.reject(fromServerText('The metadata is read-only.', []));
const ignore = async () => ({ form: 'void' });

const sandboxes: Sandbox[] = [];
beforeAll(() => freshDatabase());
beforeAll(async () => {
  for (const [name, { version, port, config }] of Object.entries(servers)) {
    const sandbox = new Sandbox(version);
    sandboxes.push(sandbox);
    const at = sandbox.install(name, {});
    writeFileSync(join(at.server, 'dolphindb.cfg'), `localSite=${HOST}:${port}:local${port}\n${config}`);
    sandbox.startSingle(at, []);
    server = name as typeof server;
    await until('the server answers', () => call('version'));
  }
});
afterAll(() => Promise.all(sandboxes.map((sandbox) => sandbox.destroy())));
beforeEach(() => {
  faults = {};
  return addEve('secure');
});

test('disabling revokes the account’s tokens and locks it, and a new password lifts only the lock', async () => {
  const token = await newToken();
  const other = await newToken('admin');
  await call('revokeAccessToken', (await newToken()).id);
  expect(await reviewDisable(eve)).toMatchObject({
    tokens: [{ id: token.id, expiresAt: '' }],
    canLock: true,
  });
  expect(await tokenWorks(token)).toBe(true);

  const { output, run } = accounts.disableAccount;
  expect(output?.parse(await run(eve, anna))).toEqual({
    done: true,
    revokedTokens: [token.id],
    locked: true,
    remaining: ['sessions', 'tickets', 'scheduledJobs'],
  });
  expect([await tokenWorks(token), await passwordWorks(), await tokenWorks(other)]).toEqual([
    false,
    false,
    true,
  ]);
  expect(await listed()).toMatchObject({ disabled: true, partlyDisabled: false, locked: true });
  expect(await lastAudit()).toMatchObject({ outcome: 'ok', details: { revokedTokens: [token.id] } });

  await disableAccount(eve, anna);
  await enable();
  expect([await tokenWorks(token), await passwordWorks('Second-pw-2')]).toEqual([false, true]);
  expect(await listed()).toMatchObject({ disabled: false, partlyDisabled: false, locked: false });
});

test.each(['resetPwd', 'revokeAccessToken'])(
  'a token that is created just before %s is revoked too',
  async (name) => {
    const tokens = [await newToken()];
    faults[name] = async (send) => {
      if (tokens.length === 1) tokens.push(await newToken());
      return send();
    };
    await disableAccount(eve, anna);
    expect(await Promise.all(tokens.map(tokenWorks))).toEqual([false, false]);
  },
);

test.each([
  ['resetPwd', 'fails', refuse],
  ['lockUser', 'fails', refuse],
  ['lockUser', 'has no effect', ignore],
  ['getUserLockedStatus', 'fails', refuse],
  ['listAccessTokens', 'fails', refuse],
  ['revokeAccessToken', 'fails', refuse],
  ['revokeAccessToken', 'has no effect', ignore],
])('if %s %s, the account is not disabled until a retry succeeds', async (name, _, fault) => {
  const token = await newToken();
  faults[name] = fault;
  expect(await outcome(disableAccount(eve, anna))).toBe('ACCOUNT-PARTLY-DISABLED');
  expect(await listed()).toMatchObject({ disabled: false, partlyDisabled: true });
  expect(await lastAudit()).toMatchObject({ action: 'account.disable', outcome: 'failed' });
  expect([await passwordWorks(), await tokenWorks(token)]).toEqual([false, name.includes('Token')]);
  faults = {};
  await disableAccount(eve, anna);
  expect(await listed()).toMatchObject({ disabled: true, partlyDisabled: false, locked: true });
  expect(await tokenWorks(token)).toBe(false);
  await enable();
  expect(await passwordWorks('Second-pw-2')).toBe(true);
});

test('a lock whose reply was lost is still Deck’s', async () => {
  faults.lockUser = async (send, session) => {
    await send();
    session.close();
    return send();
  };
  expect(await outcome(disableAccount(eve, anna))).toBe('ACCOUNT-PARTLY-DISABLED');
  expect(await listed()).toMatchObject({ locked: true });
  await enable();
  expect(await passwordWorks('Second-pw-2')).toBe(true);
});

const disable = () => disableAccount(eve, anna);
const lock = () => call('lockUser', eve.name);
const unlock = () => call('unlockUser', eve.name);
async function failToLock(): Promise<void> {
  faults.lockUser = refuse;
  await outcome(disable());
}

test.each([
  ['before Deck disabled the account', [lock, disable]],
  ['in place of Deck’s', [disable, unlock, lock]],
  ['after Deck failed to set one', [failToLock, lock]],
  ['on an account that Deck never disabled', [lock]],
])('a new password keeps a lock that someone set %s', async (_, steps) => {
  for (const step of steps) await step();
  await enable();
  expect(await passwordWorks('Second-pw-2')).toBe(false);
  expect(await listed()).toMatchObject({ disabled: false, partlyDisabled: false, locked: true });
});

test.each([refuse, ignore])(
  'a new password that cannot lift Deck’s lock fails, and can be repeated',
  async (fault) => {
    await disable();
    faults.unlockUser = fault;
    expect(await outcome(enable())).toBe('ACCOUNT-STILL-LOCKED');
    expect(await listed()).toMatchObject({ disabled: false, partlyDisabled: true });
    faults = {};
    await enable();
    expect(await passwordWorks('Second-pw-2')).toBe(true);
  },
);

test('an account that an earlier Deck disabled is called disabled only with evidence', async () => {
  await db().cluster.update({ where: { id: eve.clusterId }, data: { disabledAccounts: [eve.name] } });
  expect(await listed()).toMatchObject({ disabled: false, unverified: true });
  await lock();
  expect(await listed()).toMatchObject({ disabled: true, unverified: false });
  await newToken();
  expect(await listed()).toMatchObject({ disabled: false, partlyDisabled: true });
  faults.listAccessTokens = refuse;
  expect(await listed()).toMatchObject({ disabled: false, unverified: true });
});

test('an account whose lock was lifted elsewhere is no longer shown as disabled', async () => {
  await disable();
  await unlock();
  expect(await listed()).toMatchObject({ disabled: false, partlyDisabled: true });
});

test.each(['external', 'old'] as const)(
  'on the %s server, an account whose password was reset elsewhere is enabled, until it is disabled again',
  async (name) => {
    await addEve(name);
    await disable();
    expect(await listed()).toMatchObject({ disabled: true });
    await call('resetPwd', eve.name, PASSWORD);
    expect(await listed()).toMatchObject({ disabled: false, partlyDisabled: false, unverified: false });
    expect(await lastAudit()).toMatchObject({ action: 'account.enabled' });
    await disable();
    expect([await passwordWorks(), (await listed())?.disabled]).toEqual([false, true]);
  },
);

test('Deck keeps the random password encrypted, and a login that fails otherwise proves nothing', async () => {
  await addEve('external');
  await disable();
  const { disabledAccounts } = await db().cluster.findUniqueOrThrow({ where: { id: eve.clusterId } });
  expect(disabledAccounts).toEqual([
    { name: eve.name, state: 'disabled', proof: expect.stringMatching(/^v1\./) },
  ]);
  faults.login = refuse;
  expect(await listed()).toMatchObject({ disabled: false, unverified: true });
  faults = {};
  expect(await listed()).toMatchObject({ disabled: true });
});

test('no record is left of a deleted or unknown account, or of Deck’s own', async () => {
  await disable();
  await deleteAccount(eve, anna);
  expect(await outcome(disable())).toBe('DDB-ERROR');
  expect(await outcome(disableAccount({ ...eve, name: 'admin' }, anna))).toBe('ACCOUNT-OWN');
  expect((await db().cluster.findUnique({ where: { id: eve.clusterId } }))?.disabledAccounts).toEqual([]);
});

test('without enhancedSecurityVerification tokens are still revoked, and external sign-in is named', async () => {
  await addEve('external');
  const token = await newToken();
  const remaining = expect.arrayContaining(['singleSignOn', 'thirdPartyAuthenticator']);
  expect(await reviewDisable(eve)).toMatchObject({ canLock: false, remaining });
  expect(await disable()).toEqual({ revokedTokens: [token.id], locked: false, remaining });
  expect([await tokenWorks(token), await passwordWorks()]).toEqual([false, false]);
});

test('a server without tokens and locks only gets a new password', async () => {
  await addEve('old');
  expect(await reviewDisable(eve)).toMatchObject({ tokens: [], canLock: false });
  await disable();
  expect(await passwordWorks()).toBe(false);
  expect(await listed()).toMatchObject({ disabled: true, unverified: false, locked: undefined });
  await enable();
  expect(await passwordWorks('Second-pw-2')).toBe(true);
});
