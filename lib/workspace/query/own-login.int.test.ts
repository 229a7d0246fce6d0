// @needs hosts=0
import { afterEach, beforeEach, expect, type MockInstance, test, vi } from 'vitest';
import * as sessions from '@/lib/cluster/installations/sessions/login-session';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { seesAllScripts } from '@/lib/cluster/records/query-access';
import { AppError } from '@/lib/core/errors/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as working from '@/lib/monitoring/status/working-nodes';
import { createDraft } from '@/lib/operations/deploy/create-draft';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { tableDetail } from '../data/data';
import { firstRows } from '../data/first-rows';
import { logIn, loginState, logOut, queryAccount, requireMayRenew, setOwnAccounts } from './own-account';

const requester = { id: 'u1', sessionId: 's1', name: 'olga', role: 'operator' };
const operator = { userName: 'olga', role: 'operator' };
const administrator = { userName: 'ada', role: 'administrator' };
let made = 0;
let clusterId: string;
let node: { alias: string; role: string; address: string; port: number };
let open: MockInstance;
let nodes: MockInstance;

const update = (data) => db().cluster.update({ where: { id: clusterId }, data });

withDatabase();
beforeEach(async () => {
  made++;
  const hosts = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `127.0.${made}.${n}` }));
  ({ clusterId } = await storeCluster(defaultHaSpec(hosts), { name: `own-${made}` }));
  node = { alias: 'd1', role: 'datanode', address: hosts[0].address, port: 1 };
  await update({ ownAccounts: true, ...typedPassword(clusterId, 'Stored-pw-1', node.address) });
  nodes = vi.spyOn(working, 'workingNodes').mockResolvedValue([node]);
  open = vi.spyOn(sessions, 'openSignedIn').mockResolvedValue({ close() {} });
});
afterEach(async () => {
  await logOut(clusterId, requester, operator);
  vi.restoreAllMocks();
});

const rejected = new AppError('DDB-AUTH', { en: 'Rejected.', zh: '已拒绝。' });

test.each([
  ['is kept', () => {}, 'done', 1],
  ['needs a node that is up', () => nodes.mockResolvedValue([]), 'QUERY-NO-NODE', 0],
  [
    'is not sent to an unconfirmed address',
    () => nodes.mockResolvedValue([{ ...node, address: '127.0.0.99' }]),
    'CLUSTER-ACCOUNT-ADDRESS',
    0,
  ],
  ['is not kept if it is rejected', () => open.mockRejectedValue(rejected), 'QUERY-LOGIN-REJECTED', 1],
])('a user’s own login %s', async (_, stage, code, sent) => {
  stage();
  expect(await outcome(logIn({ clusterId, user: 'eve', password: 'Own-pw-1' }, requester, operator))).toBe(
    code,
  );
  expect(open).toHaveBeenCalledTimes(sent);
  expect((await loginState(clusterId, requester)).user).toBe(code === 'done' ? 'eve' : undefined);
});

test.each([true, false])('a session for scripts is never shared; own accounts: %s', async (ownAccounts) => {
  await update({ ownAccounts });
  if (ownAccounts) await logIn({ clusterId, user: 'eve', password: 'Own-pw-1' }, requester, operator);
  open.mockClear();
  await (await queryAccount(clusterId, requester)).connect(node);
  expect(open.mock.calls.map((args) => args.at(-1))).toEqual([{ unshared: true }]);
});

test('a user who has not logged in does not get Deck’s account', async () => {
  expect(await outcome(queryAccount(clusterId, requester))).toBe('QUERY-LOGIN');
});

test.each([
  [administrator, 'done'],
  [operator, 'AUTH-FORBIDDEN'],
])('only an administrator chooses Deck’s password: $role', async (actor, code) => {
  expect(await outcome(requireMayRenew(clusterId, actor))).toBe(code);
});

test.each([
  [administrator, 'done'],
  [operator, 'AUTH-FORBIDDEN'],
])('only an administrator turns own accounts off: $role', async (actor, code) => {
  expect(await outcome(setOwnAccounts({ clusterId, on: false }, actor))).toBe(code);
  expect((await loginState(clusterId, requester)).ownAccounts).toBe(code !== 'done');
});

const accountsFor = (id: string) =>
  Promise.all(['operator', 'administrator'].map((role) => outcome(queryAccount(id, { ...requester, role }))));

test.each([
  [{ on: false }, ['done', 'done'], [false, true, true]],
  [{ on: false, operators: true }, ['QUERY-LOGIN', 'done'], [false, false, true]],
  [{ on: true }, ['QUERY-LOGIN', 'QUERY-LOGIN'], [false, false, true]],
])('%o decides who logs in, and who sees others’ scripts', async (setting, accounts, sees) => {
  await setOwnAccounts({ clusterId, ...setting }, administrator);
  expect(await accountsFor(clusterId)).toEqual(accounts);
  const roles = ['viewer', 'operator', 'administrator'];
  expect(await Promise.all(roles.map((role) => seesAllScripts(clusterId, role)))).toEqual(sees);
});

test('on a new cluster only operators log in, and they can tighten that but not loosen it', async () => {
  const hostIds = (await db().host.findMany({ take: 3 })).map(({ id }) => id);
  const id = await createDraft({ name: 'new', hostIds }, administrator);
  expect(await accountsFor(id)).toEqual(['QUERY-LOGIN', 'done']);
  const set = (setting) => outcome(setOwnAccounts({ clusterId: id, ...setting }, operator));
  expect(await set({ on: false })).toBe('AUTH-FORBIDDEN');
  expect(await set({ on: true })).toBe('done');
  expect(await set({ on: false, operators: true })).toBe('AUTH-FORBIDDEN');
});

const table = { database: 'dfs://a', name: 't' };

test.each([
  ['details', () => tableDetail(clusterId, table)],
  ['first rows', () => firstRows(clusterId, table, requester, operator)],
])('a table’s %s need a running data node', async (_, read) => {
  await update({ ownAccounts: false });
  nodes.mockResolvedValue([]);
  expect(await outcome(read())).toBe('DATA-NO-NODE');
});
