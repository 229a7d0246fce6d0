// @needs hosts=1

import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { consoleAccount, typedPassword } from '@/lib/cluster/records/console-account';
import { resolveNodes } from '@/lib/cluster/records/resolve-nodes';
import { createUser } from '@/lib/identity/auth/create-user';
import { endStreamsOfSession } from '@/lib/identity/auth/streams';
import { updateUser } from '@/lib/identity/auth/update-user';
import * as working from '@/lib/monitoring/status/working-nodes';
import { db } from '@/lib/platform/db/client';
import { lockCluster } from '@/lib/testing/access/scene';
import { id, withDeployed } from '@/lib/testing/configured';
import { outcome } from '@/lib/testing/outcome';
import { sandboxSpec } from '@/lib/testing/sandbox';
import { admin } from '@/lib/testing/world';
import { createAccount, resetAccountPassword } from '@/lib/workspace/accounts/accounts';
import { firstRows } from '@/lib/workspace/data/first-rows';
import {
  areScriptsLocked,
  logIn,
  loginState,
  logOut,
  type Requester,
  requireMayRenew,
  setOwnAccounts,
} from './own-account';
import { clusterDatabases, openClusterShell, runClusterScript, variablesOf } from './shell';
import { functionWords } from './words';

// No poller runs in this test, and all nodes are up.
beforeAll(() => {
  vi.spyOn(working, 'workingNodes').mockImplementation((clusterId) => resolveNodes(clusterId));
});

const operator = { userName: 'otto', role: 'operator' } as const;
const eve = { user: 'eve', password: 'Garnet-4711' };
let otto: Requester;

const node = () => ({ clusterId: id, alias: 'datanode1' });
const run = (script: string, shellId?: string, who = otto) =>
  runClusterScript({ ...node(), script, shellId }, who, operator);
const whoAmI = async (shellId?: string) =>
  JSON.stringify((await run('getCurrentSessionAndUser()', shellId)).result);
const asEve = () => logIn({ clusterId: id, ...eve }, otto, operator);

withDeployed(sandboxSpec({ controllers: 1, dataNodes: 1 }));
beforeAll(async () => {
  const input = { username: 'otto', password: 'a-good-password', role: 'none' } as const;
  otto = {
    id: await createUser({ ...input, clusters: { [id]: 'operator' } }, admin),
    sessionId: 's1',
    name: 'otto',
  };
  await createAccount(
    { clusterId: id, name: eve.user, password: eve.password, isAdmin: false, groups: [] },
    admin,
  );
});

test('once personal accounts are required, nothing runs or reads with Deck’s account, even in an open session', async () => {
  const { shellId } = await openClusterShell(node(), otto);
  expect(await whoAmI(shellId)).toContain('"admin"');
  await setOwnAccounts({ clusterId: id, on: true }, operator);
  expect(await outcome(variablesOf(shellId, otto.id))).toBe('SHELL-GONE');
  for (const attempt of [
    () => run('1', shellId),
    () => openClusterShell(node(), otto),
    () => clusterDatabases(node(), otto),
    () => functionWords(node(), otto),
    () => firstRows(id, { database: 'dfs://db', name: 't' }, otto, operator),
  ])
    expect(await outcome(attempt())).toBe('QUERY-LOGIN');
});

test('scripts run with the user’s permissions, in that browser session only, and the password is stored nowhere', async () => {
  expect(await outcome(logIn({ clusterId: id, ...eve, password: 'wrong' }, otto, operator))).toBe(
    'QUERY-LOGIN-REJECTED',
  );
  expect(await outcome(run('1'))).toBe('QUERY-LOGIN');
  await asEve();
  expect(await whoAmI()).toContain('"eve"');
  expect(await outcome(run('createUser("mallory", "Secret-123")'))).toBe('DDB-NO-PRIVILEGE');
  expect(await outcome(run('1', undefined, { ...otto, sessionId: 's2' }))).toBe('QUERY-LOGIN');
  await run(`x = "${eve.password}"`);
  const audit = await db().auditEntry.findMany({ orderBy: { id: 'asc' } });
  expect(audit.at(-1)?.details).toMatchObject({ account: 'eve' });
  expect(audit.filter(({ action }) => action === 'cluster.query-login').map((row) => row.outcome)).toEqual([
    'failed',
    'ok',
  ]);
  expect(JSON.stringify(audit)).not.toContain(eve.password);
});

test('logging out and signing out forget the password and close its sessions', async () => {
  for (const leave of [() => logOut(id, otto, operator), () => endStreamsOfSession(otto)]) {
    await asEve();
    const { shellId } = await run('x = 1');
    await leave();
    expect(await outcome(variablesOf(shellId, otto.id))).toBe('SHELL-GONE');
    expect(await outcome(run('x', shellId))).toBe('QUERY-LOGIN');
  }
});

test('a password that stops working is dropped at its first rejection', async () => {
  await asEve();
  await resetAccountPassword({ clusterId: id, name: 'eve', password: 'Another-4711' }, admin);
  expect(await outcome(run('1'))).toBe('QUERY-LOGIN-REJECTED');
  expect(await loginState(id, otto)).toEqual({ ownAccounts: true, user: undefined });
  expect(await outcome(run('1'))).toBe('QUERY-LOGIN');
});

test('the lock on direct changes holds for Deck’s account even as an own account, and the script is audited as rejected', async () => {
  onTestFinished(await lockCluster({ clusterId: id }));
  await logIn({ clusterId: id, user: 'eve', password: 'Another-4711' }, otto, operator);
  expect(await outcome(run('1'))).toBe('done');
  await logIn({ clusterId: id, ...(await consoleAccount(id, [])) }, otto, operator);
  expect(await areScriptsLocked(id, otto)).toBe(true);
  expect(await outcome(run('1'))).toBe('CHANGE-LOCKED');
  expect(await db().auditEntry.findFirst({ orderBy: { id: 'desc' } })).toMatchObject({
    action: 'cluster.script',
    outcome: 'refused',
  });
});

test('wrong passwords for Deck’s own account stop short of the server’s lockout, even when sent together', async () => {
  const guess = (at: number) =>
    outcome(logIn({ clusterId: id, user: 'admin', password: `wrong-${at}` }, otto, operator));
  const codes = await Promise.all([1, 2, 3, 4, 5, 6].map(guess));
  expect(codes.sort()).toEqual([
    ...Array(2).fill('QUERY-LOGIN-LIMIT'),
    ...Array(4).fill('QUERY-LOGIN-REJECTED'),
  ]);
});

test('an operator can neither turn the setting off nor choose a new password for Deck’s account', async () => {
  const { consolePasswordSealed } = await db().cluster.findUniqueOrThrow({ where: { id } });
  await db().cluster.update({ where: { id }, data: typedPassword(id, 'Not-the-default-1', '*') });
  expect(await outcome(requireMayRenew(id, operator))).toBe('AUTH-FORBIDDEN');
  await db().cluster.update({ where: { id }, data: { consolePasswordSealed } });
  expect(await outcome(setOwnAccounts({ clusterId: id, on: false }, operator))).toBe('AUTH-FORBIDDEN');
  await setOwnAccounts({ clusterId: id, on: false }, admin);
  expect(await whoAmI()).toContain('"admin"');
});

test('losing the operator role on a cluster closes the user’s sessions there', async () => {
  const { shellId } = await run('x = 1');
  await updateUser({ id: otto.id, role: 'viewer' }, admin);
  expect(await outcome(variablesOf(shellId, otto.id))).toBe('done');
  await updateUser({ id: otto.id, clusters: {} }, admin);
  expect(await outcome(variablesOf(shellId, otto.id))).toBe('SHELL-GONE');
});
