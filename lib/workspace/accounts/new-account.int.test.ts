// @needs hosts=0
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { db } from '@/lib/platform/db/client';
import { type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { outcome } from '@/lib/testing/outcome';
import { freshDatabase, newCluster } from '@/lib/testing/runs/database';
import { accountsOf, createAccount } from './accounts';
import { NewAccount } from './types';
import { historyOf } from './withdrawals';

const servers = { current: { version: '3.00.3', port: 8848 }, oldest: { version: '1.30.20', port: 8850 } };
const HOST = '127.0.47.143';
const PASSWORD = 'First-pw-1';

let server: keyof typeof servers;
let ignoresGrants = false;
let eve: { clusterId: string; name: string };
let made = 0;

const asAdmin = async <T>(work: (session: DdbSession) => Promise<T>) =>
  closeAfter(await openSession({ host: HOST, port: servers[server].port }), async (session) => {
    await session.login('admin', '123456');
    const real = session.call.bind(session);
    session.call = async (name, ...rest) =>
      ignoresGrants && name === 'grant' ? { form: 'void' } : real(name, ...rest);
    return work(session);
  });

vi.mock('@/lib/cluster/installations/sessions/on-leader', () => ({
  onClusterLeader: (_, work) => asAdmin((session) => work(session, 'admin')),
}));
vi.mock('@/lib/cluster/installations/sessions/login-session', () => ({
  onNode: (...args) => asAdmin(args[3]),
}));
vi.mock('@/lib/cluster/records/console-account', () => ({ consoleAccount: async () => ({}) }));
vi.mock('@/lib/cluster/records/resolve-nodes', () => ({
  resolveNodes: async () => [{ alias: 'one', role: 'single' }],
}));
vi.mock('@/lib/cluster/records/resolve-cluster', () => ({
  resolveCluster: async () => ({ name: 'demo', spec: { nodes: [] } }),
}));

async function choose(on: typeof server) {
  server = on;
  eve = { clusterId: await newCluster(), name: `eve${++made}` };
}
const add = (more: Partial<NewAccount>) =>
  createAccount({ ...eve, password: PASSWORD, isAdmin: false, groups: [], ...more }, { userName: 'anna' });
const listed = async () => (await accountsOf(eve.clusterId)).accounts.find(({ name }) => name === eve.name);
const held = async () => (await listed())?.rights.map(({ right, objects }) => `${right} ${objects}`.trim());

const sandboxes: Sandbox[] = [];
beforeAll(() => freshDatabase());
beforeAll(async () => {
  for (const [name, { version, port }] of Object.entries(servers)) {
    const sandbox = new Sandbox(version);
    sandboxes.push(sandbox);
    const at = sandbox.install(name, {});
    writeFileSync(join(at.server, 'dolphindb.cfg'), `localSite=${HOST}:${port}:one\n`);
    sandbox.startSingle(at, []);
    server = name as typeof server;
    await until('the server answers', () => asAdmin((session) => session.run('version()')));
  }
  server = 'current';
  await asAdmin((session) => session.run('database("dfs://a", VALUE, 1..2)'));
});
afterAll(() => Promise.all(sandboxes.map((sandbox) => sandbox.destroy())));
beforeEach(() => {
  ignoresGrants = false;
  return choose('current');
});

const entries = () => db().auditEntry.findMany({ where: { objectId: eve.clusterId } });

test('a new account has no permissions unless some are chosen, and one entry says which', async () => {
  await add({});
  expect(await held()).toEqual([]);
  await choose('current');
  expect(await add({ access: 'writer', databases: ['dfs://a', 'dfs://a'] })).toEqual({ verified: true });
  expect(await held()).toEqual(['READ', 'INSERT', 'UPDATE', 'DELETE'].map((each) => `DB_${each} dfs://a`));
  expect(await entries()).toMatchObject([
    { action: 'account.create', details: { granted: ['DB_READ dfs://a', 'DB_WRITE dfs://a'] } },
  ]);
  // Otherwise a restore would withdraw them from an account that was deleted and added again.
  expect((await historyOf(eve.clusterId)).access).toMatchObject([
    { how: 'grant', right: 'DB_READ', object: 'dfs://a' },
    { how: 'grant', right: 'DB_WRITE', object: 'dfs://a' },
  ]);
});

test.each<[keyof typeof servers, Partial<NewAccount>, string]>([
  ['current', { access: 'read-only', databases: ['dfs://a', 'dfs://b'] }, 'ACCOUNT-RIGHT-OBJECT'],
  ['current', { access: 'read-only', databases: ['*'] }, 'ACCOUNT-RIGHT-OBJECT'],
  ['current', { access: 'read-only', databases: [''] }, 'ACCOUNT-RIGHT-OBJECT'],
  ['current', { access: 'read-only', isAdmin: true }, 'ACCOUNT-RIGHT'],
  ['current', { databases: ['dfs://a'] }, 'ACCOUNT-RIGHT'],
  ['oldest', { access: 'read-only', databases: ['dfs://a'] }, 'ACCOUNT-VERSION'],
])('on the %s server, no account is created for %j', async (on, input, code) => {
  await choose(on);
  expect(await outcome(add(input))).toBe(code);
  expect(await listed()).toBeUndefined();
});

test('the oldest servers take a choice for all databases, and an empty list never means all', async () => {
  await choose('oldest');
  expect(await add({ access: 'writer' })).toEqual({ verified: true });
  const input = { ...eve, password: PASSWORD, isAdmin: false, groups: [], access: 'writer' };
  expect(NewAccount.safeParse(input).success).toBe(true);
  expect(NewAccount.safeParse({ ...input, databases: [] }).success).toBe(false);
});

test('after a grant has failed, the error and the entry say what the new account has', async () => {
  ignoresGrants = true;
  await expect(add({ access: 'writer' })).rejects.toThrow(
    /ACCOUNT-PARTLY-GRANTED.*was created.*Granted: nothing. Not confirmed: TABLE_READ \*, TABLE_WRITE \*/,
  );
  expect(await held()).toEqual([]);
  expect(await entries()).toMatchObject([
    { details: { granted: [], notGranted: ['TABLE_READ *', 'TABLE_WRITE *'] } },
  ]);
});
