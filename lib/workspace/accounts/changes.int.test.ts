// @needs hosts=0
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { db } from '@/lib/platform/db/client';
import { passwordTerm } from '@/lib/protocols/dolphindb/password-status';
import { type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { outcome } from '@/lib/testing/outcome';
import { freshDatabase, newCluster } from '@/lib/testing/runs/database';
import { accountsOf, changeRight, createGroup, disableAccount, resetAccountPassword } from './accounts';
import { correct } from './correct-access';
import { setLimits } from './limits';
import { objectsOf } from './objects';
import { LimitsChange, type RightChange } from './types';
import { unlockAccount } from './unlock';

const servers = {
  current: { version: '3.00.3', port: 8848 },
  old: { version: '2.00.11.3', port: 8849 },
  oldest: { version: '1.30.20', port: 8850 },
};
const HOST = '127.0.47.141';
const PASSWORD = 'First-pw-1';
const anna = { userName: 'anna' };

let server: keyof typeof servers;
/** The account that Deck uses. */
let own: string;
/** The server accepts these calls without doing anything. */
let ignored: string[] = [];
let eve: { clusterId: string; name: string };
let made = 0;

const signedIn = async <T>(user: string, password: string, work: (session: DdbSession) => Promise<T>) =>
  closeAfter(await openSession({ host: HOST, port: servers[server].port }), async (session) => {
    await session.login(user, password);
    return work(session);
  });
const asAdmin = <T>(work: (session: DdbSession) => Promise<T>) => signedIn('admin', '123456', work);
const script = (text: string) => asAdmin((session) => session.run(text));

vi.mock('@/lib/cluster/installations/sessions/on-leader', () => ({
  onClusterLeader: (_: string, work: (session: DdbSession, own: string) => Promise<unknown>) =>
    asAdmin((session) => {
      const real = session.call.bind(session);
      session.call = async (name, ...rest) =>
        ignored.includes(name) ? { form: 'void' } : real(name, ...rest);
      return work(session, own);
    }),
}));
vi.mock('@/lib/cluster/installations/sessions/login-session', () => ({
  onNode: (...args: unknown[]) => asAdmin(args[3] as (session: DdbSession) => Promise<unknown>),
}));
// The simulator has no function views.
vi.mock('@/lib/protocols/dolphindb/plugins', () => ({
  functionViews: async () => [{ name: 'total' }, { name: 'risk::var' }],
}));
vi.mock('@/lib/cluster/records/console-account', () => ({ consoleAccount: async () => ({}) }));
vi.mock('@/lib/cluster/records/resolve-nodes', () => ({
  resolveNodes: async () => [{ alias: 'one', role: 'single' }],
}));
vi.mock('@/lib/cluster/records/resolve-cluster', () => ({
  resolveCluster: async () => ({ name: 'demo', spec: { nodes: [] } }),
}));

async function addEve(on: typeof server): Promise<void> {
  server = on;
  eve = { clusterId: await newCluster(), name: `eve${++made}` };
  await script(`createUser("${eve.name}", "${PASSWORD}")`);
}

const listed = async () => (await accountsOf(eve.clusterId)).accounts.find(({ name }) => name === eve.name);
const held = async () => (await listed())?.rights.map(({ right, objects }) => `${right} ${objects}`.trim());
const give = (how: RightChange['how'], right: RightChange['right'], object = '', name = eve.name) =>
  changeRight({ ...eve, name, how, right, object }, anna);
const limit = (limits: Partial<LimitsChange>) => setLimits({ ...eve, ...limits }, anna);
const signIn = (password: string) => outcome(signedIn(eve.name, password, async () => undefined));
const locks = async () => (await accountsOf(eve.clusterId)).locks?.filter(({ name }) => name === eve.name);

const sandboxes: Sandbox[] = [];
beforeAll(() => freshDatabase());
beforeAll(async () => {
  for (const [name, { version, port }] of Object.entries(servers)) {
    const sandbox = new Sandbox(version);
    sandboxes.push(sandbox);
    const at = sandbox.install(name, {});
    const settings = `localSite=${HOST}:${port}:one\nenhancedSecurityVerification=true\npasswordEffectTime=30\n`;
    writeFileSync(join(at.server, 'dolphindb.cfg'), settings);
    sandbox.startSingle(at, []);
    server = name as typeof server;
    await until('the server answers', () => script('version()'));
  }
  server = 'current';
  await script(`db = database("dfs://a", VALUE, 1..2)
    db.createPartitionedTable(table(1..2 as id), "t", "id")
    createCatalog("market"); createSchema("market", "dfs://a", "ticks")
    share streamTable(1:0, ["id"], [INT]) as quotes`);
});
afterAll(() => Promise.all(sandboxes.map((sandbox) => sandbox.destroy())));
beforeEach(() => {
  own = 'admin';
  ignored = [];
  return addEve('current');
});

test('every kind of object is listed', async () => {
  expect(await objectsOf(eve.clusterId)).toEqual({
    table: { names: ['dfs://a/t'] },
    database: { names: ['dfs://a'] },
    catalog: { names: ['market'] },
    schema: { names: ['market.ticks'] },
    view: { names: ['risk::*', 'risk::var', 'total'] },
    computeGroup: { names: [] },
  });
});

test.each([
  ['VIEW_EXEC', 'total', ['VIEW_EXEC total']],
  ['VIEW_EXEC', 'risk::*', ['VIEW_EXEC risk::*']],
  ['VIEW_EXEC', '*', ['VIEW_EXEC']],
  ['VIEW_OWNER', '', ['VIEW_OWNER']],
  ['CATALOG_READ', 'MARKET', ['CATALOG_READ market']],
  ['SCHEMA_WRITE', 'market.ticks', ['DB_INSERT dfs://a', 'DB_UPDATE dfs://a', 'DB_DELETE dfs://a']],
  ['SCHEMAOBJ_CREATE', 'market.ticks', ['DBOBJ_CREATE dfs://a']],
  ['TABLE_READ', 'one:quotes', ['TABLE_READ one:quotes']],
  ['DB_OWNER', 'dfs://new*', ['DB_OWNER dfs://new*']],
] as const)('%s on “%s” is granted, read back and revoked', async (right, object, lines) => {
  expect(await give('grant', right, object)).toEqual({ verified: true });
  expect(await held()).toEqual(lines);
  await give('revoke', right, object);
  expect(await held()).toEqual([]);
});

test('an object that does not exist is refused, but its entry can be revoked', async () => {
  for (const [right, object] of [
    ['TABLE_READ', 'dfs://a/u'],
    ['TABLE_READ', 'a/t'],
    ['TABLE_READ', 'two:quotes'],
    ['DB_READ', 'dfs://A'],
    ['VIEW_EXEC', 'totl'],
    ['CATALOG_READ', 'markt'],
    ['SCHEMA_READ', 'market.tick'],
    ['COMPUTE_GROUP_EXEC', 'etl'],
  ] as const)
    for (const how of ['grant', 'deny', 'revoke'] as const)
      expect(await outcome(give(how, right, object)), `${how} ${object}`).toBe('ACCOUNT-RIGHT-OBJECT');
  expect(await held()).toEqual([]);
  await script(`grant("${eve.name}", 0, "dfs://gone/t")`);
  await give('revoke', 'TABLE_READ', 'dfs://gone/t');
  expect(await held()).toEqual([]);
});

test.each([
  ['revoke', ['dfs://a/t', 'dfs://a/t_before_20270101_120000'], []],
  ['deny', ['*'], ['dfs://a/t', 'dfs://a/t_before_20270101_120000']],
] as const)('to %s a table also closes the copy that a restore kept', async (how, granted, denied) => {
  const read = (table: string) =>
    outcome(
      signedIn(eve.name, PASSWORD, (session) =>
        session.run(`select * from loadTable("dfs://a", "${table}")`),
      ),
    );
  await script(
    'database("dfs://a").createPartitionedTable(table(1..2 as id), "t_before_20270101_120000", "id")',
  );
  onTestFinished(
    async () => void (await script('dropTable(database("dfs://a"), "t_before_20270101_120000")')),
  );
  for (const object of granted) await give('grant', 'TABLE_READ', object);
  const open = await read('t_before_20270101_120000');
  await give(how, 'TABLE_READ', 'dfs://a/t');
  expect(await read('t_before_20270101_120000')).toBe(await read('t'));
  expect(await read('t')).not.toBe(open);
  const rights = (await listed())?.rights ?? [];
  expect(rights.flatMap(({ allowed, objects }) => (allowed ? [] : objects)).sort()).toEqual(denied);
});

test('a restore repeats a denial on a shared table that has not been recreated yet, but no grant', async () => {
  const repeat = (how: 'grant' | 'deny') =>
    asAdmin((leader) =>
      correct(leader, { ...eve, own }, { account: eve.name, how, right: 'TABLE_READ', object: 'one:later' }),
    );
  expect(await outcome(repeat('grant'))).toBe('ACCOUNT-RIGHT-OBJECT');
  await repeat('deny');
  expect((await listed())?.rights).toMatchObject([{ allowed: false, objects: ['one:later'] }]);
});

test('a change that has no effect, or that the server does not list, is not reported as verified', async () => {
  expect(await give('grant', 'CATALOG_MANAGE', 'market')).toEqual({ verified: false });
  await give('grant', 'DB_READ', '*');
  expect(await outcome(give('revoke', 'TABLE_READ', 'dfs://a/t'))).toBe('ACCOUNT-RIGHT-WIDER');
  // The console revokes the merged entry as TABLE_READ.
  await give('revoke', 'TABLE_READ', '*');
  expect(await held()).toEqual([]);
  ignored = ['grant', 'setMaxJobPriority'];
  expect(await outcome(give('grant', 'VIEW_EXEC', 'total'))).toBe('ACCOUNT-RIGHT-UNCHANGED');
  expect(await outcome(limit({ priority: 1 }))).toBe('ACCOUNT-LIMIT-UNCHANGED');
});

test('limits are set, audited and cleared, and the others stay', async () => {
  const limits = { queryResultGb: 1.5, taskGroupGb: 2, priority: 0, parallelism: 8 };
  expect(await limit(limits)).toEqual({ verified: true });
  expect((await listed())?.limits).toEqual(limits);
  expect(await db().auditEntry.findFirst({ orderBy: { id: 'desc' } })).toMatchObject({
    action: 'account.limits',
    details: limits,
  });
  await limit({ queryResultGb: null, priority: null });
  expect((await listed())?.limits).toEqual({ ...limits, queryResultGb: null, priority: 4 });
  for (const wrong of [{ priority: 9 }, { priority: 1.5 }, { parallelism: 0 }, { queryResultGb: 0 }])
    expect(LimitsChange.safeParse({ ...eve, ...wrong }).success).toBe(false);
  expect(LimitsChange.safeParse({ ...eve, queryResultGb: 1.1, taskGroupGb: 0.007 }).success).toBe(true);
  expect(await outcome(limit({ name: 'admin', priority: 1 }))).toBe('ACCOUNT-BUILT-IN');
  expect(await outcome(limit({ name: 'gone', priority: 1 }))).toBe('ACCOUNT-UNKNOWN');
});

test('Deck’s own account can only be given more', async () => {
  await limit({ queryResultGb: 1 });
  await createGroup({ ...eve, name: 'decks', members: [eve.name] }, anna);
  own = eve.name;
  await give('grant', 'SCHEMA_READ', 'market.ticks', 'decks');
  for (const change of [
    () => limit({ queryResultGb: 0.5 }),
    () => limit({ taskGroupGb: 100 }),
    () => limit({ priority: 0 }),
    () => give('revoke', 'SCHEMA_READ', 'market.ticks', 'decks'),
    () => give('deny', 'CATALOG_READ', 'market', 'decks'),
  ])
    expect(await outcome(change())).toBe('ACCOUNT-OWN');
  await limit({ queryResultGb: null });
  expect((await listed())?.limits).toMatchObject({ queryResultGb: null, taskGroupGb: null, priority: 4 });
});

test('a lock after failed logins is shown with its address and end, and lifted', async () => {
  for (let i = 0; i < 5; i++) await signIn(`Wrong-pw-${i}`);
  expect(await locks()).toMatchObject([
    { address: expect.stringMatching(/^127\./), endsAt: expect.stringMatching(/^\d{4}-/) },
  ]);
  ignored = ['unlockUser'];
  expect(await outcome(unlockAccount(eve, anna))).toBe('ACCOUNT-UNLOCK-FAILED');
  ignored = [];
  await unlockAccount(eve, anna);
  expect(await locks()).toEqual([]);
  expect(await signIn(PASSWORD)).toBe('done');
});

test('a disabled account is not unlocked, even if Deck did not lock it, until it is enabled', async () => {
  await script(`lockUser("${eve.name}")`);
  await disableAccount(eve, anna);
  expect(await outcome(unlockAccount(eve, anna))).toBe('ACCOUNT-DISABLED');
  expect(await locks()).toMatchObject([{ ofDisabled: true }]);
  await resetAccountPassword({ ...eve, password: 'Second-pw-2' }, anna);
  await unlockAccount(eve, anna);
  expect(await signIn('Second-pw-2')).toBe('done');
});

test('a password’s term is read from the server', async () => {
  const { setAt = 0, expiresAt = 0 } =
    (await asAdmin((session) => passwordTerm(session, eve.name, {}))) ?? {};
  expect(Math.round((expiresAt - setAt) / 86_400_000)).toBe(30);
});

test('an older server is offered only what it has, and a refusal names the version', async () => {
  await addEve('old');
  const { offered, locks } = await accountsOf(eve.clusterId);
  expect(offered.rights).toContain('VIEW_OWNER');
  expect(offered.rights.filter((name) => /CATALOG|SCHEMA|COMPUTE/.test(name))).toEqual([]);
  expect(locks).toBeUndefined();
  await expect(give('grant', 'CATALOG_READ', 'market')).rejects.toThrow(
    '3.00.0 or later. This server runs 2.00.11.3',
  );
  await expect(unlockAccount(eve, anna)).rejects.toThrow('needs DolphinDB 2.00.16');
  expect(await asAdmin((session) => passwordTerm(session, 'admin', {}))).toBeUndefined();
});
