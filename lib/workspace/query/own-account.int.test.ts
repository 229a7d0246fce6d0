// @needs hosts=1

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { consoleAccount, typedPassword } from '@/lib/cluster/records/console-account';
import { resolveNodes } from '@/lib/cluster/records/resolve-nodes';
import { createUser } from '@/lib/identity/auth/create-user';
import { endStreamsOfSession } from '@/lib/identity/auth/streams';
import { updateUser } from '@/lib/identity/auth/update-user';
import { createToken } from '@/lib/identity/tokens/tokens';
import * as working from '@/lib/monitoring/status/working-nodes';
import { db } from '@/lib/platform/db/client';
import { addToken } from '@/lib/testing/access/api';
import { lockCluster } from '@/lib/testing/access/scene';
import { builtCommand } from '@/lib/testing/built-command';
import { withClient } from '@/lib/testing/client-context';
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
import { clusterDatabases, openClusterShell, runClusterScript, usersOnNode, variablesOf } from './shell';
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

describe('deck query', () => {
  const client = withClient();
  let bundle: string;
  let token: string;
  beforeAll(async () => {
    bundle = await builtCommand();
    token = await addToken('operator', 'operator', null, true);
  });

  function start(args: string[], more = {}, input: string | Buffer = '') {
    const env = { ...client().env, DECK_TOKEN: token, ...more };
    const child = spawn(process.execPath, [bundle, 'query', 'demo', ...args], { env });
    child.stdin.end(input);
    return child;
  }
  async function deck(...given: Parameters<typeof start>) {
    const child = start(...given);
    const [out, err, [code]] = await Promise.all([
      child.stdout.toArray(),
      text(child.stderr),
      once(child, 'close'),
    ]);
    return { out: Buffer.concat(out).toString(), err, code };
  }
  const lastScript = () =>
    db().auditEntry.findFirst({ where: { action: 'cluster.script' }, orderBy: { id: 'desc' } });
  const sessions = async () =>
    [...(await usersOnNode(id, 'datanode1')).values()].filter((name) => name === 'operator');

  test('needs a token with the right, which a viewer token cannot get', async () => {
    const refused = await deck(['1'], client().env);
    expect(refused).toMatchObject({ code: 3, out: '', err: expect.stringContaining('“Can run scripts”') });
    const input = { name: 'v', role: 'viewer', clusterIds: null, days: 1, runsScripts: true } as const;
    expect(await outcome(createToken(input, { userId: 'operator', userName: 'operator' }))).toBe('INVALID');
  });

  test('prints values exactly in each format, and never a control character', async () => {
    const script =
      'print("hi")\r\ntable(["中文", "=1", "token=A\x1b"] as s, [9007199254740993, NULL, -1] as n)';
    const [table, csv, json] = await Promise.all([
      deck([script]),
      deck(['--csv'], {}, Buffer.from(`\ufeff${script}`, 'utf16le')),
      deck(['-', '--json'], {}, `\ufeff${script}`),
    ]);
    expect(table.out).toBe(
      'hi\ns              n\n中文           9007199254740993\n=1             NULL\ntoken=A\\u{1b}  -1\n',
    );
    expect(csv.out).toBe("\ufeffs,n\r\n中文,9007199254740993\r\n'=1,\r\ntoken=A\\u{1b},-1\r\n");
    expect(csv.err).toMatch(/^hi\nControl characters/m);
    expect(JSON.parse(json.out)).toMatchObject({
      prints: ['hi'],
      rows: [
        ['中文', '9007199254740993'],
        ['=1', null],
        ['token=A\x1b', -1],
      ],
    });
    expect((await deck(['"a b"'])).out).toBe('a b\n');
    await expect.poll(sessions).toEqual([]);
  });

  test('gives all rows, says when it does not, and survives a closed pipe', async () => {
    const [table, csv, nested] = await Promise.all([
      deck(['1..12000']),
      deck(['1..12000', '--csv']),
      deck(['[1..12000, "a"]', '--csv']),
    ]);
    expect(table).toMatchObject({ code: 0, err: expect.stringContaining('first 1000 of 12000 rows') });
    expect(csv.out.trim().split('\r\n').slice(1)).toEqual(
      Array.from({ length: 12_000 }, (_, at) => `${at + 1}`),
    );
    expect(nested).toMatchObject({ code: 1, err: expect.stringContaining('incomplete') });
    const piped = start(['1..200000', '--csv']);
    piped.stdout.destroy();
    expect(await once(piped, 'close')).toEqual([0, null]);
    await expect.poll(sessions).toEqual([]);
  });

  test('shows the server’s error after what was printed, and refuses bad input', async () => {
    const [failed, ...refused] = await Promise.all([
      deck(['print("before")\nthrow "broken"']),
      deck([], {}, Buffer.from([0x31, 0xff, 0x20])),
      deck(['']),
      deck(['1', '--node', 'controller1']),
      deck(['1', '--user', 'eve']),
    ]);
    expect(failed).toMatchObject({ code: 1, out: 'before\n', err: expect.stringContaining('broken') });
    expect(refused.map(({ code }) => code)).toEqual([2, 2, 2, 2]);
  });

  test('Ctrl-C cancels the script on the server', async () => {
    const child = start(['sleep(170000)']);
    await expect.poll(sessions, { timeout: 30_000 }).toHaveLength(1);
    child.kill('SIGINT');
    await expect.poll(lastScript, { timeout: 30_000 }).toMatchObject({
      outcome: 'failed',
      details: { outcome: { en: expect.stringContaining('Cancelled') } },
    });
    await expect.poll(() => db().auditEntry.count({ where: { action: 'cluster.script-cancel' } })).toBe(1);
  });

  test('uses a personal account for one command only, and obeys the lock', async () => {
    const unlock = await lockCluster({ clusterId: id });
    onTestFinished(unlock);
    expect(await deck(['1'])).toMatchObject({ code: 3, err: expect.stringContaining('CHANGE-LOCKED') });
    await setOwnAccounts({ clusterId: id, on: false, operators: true }, admin);
    const own = { DOLPHINDB_USER: 'eve', DOLPHINDB_PASSWORD: 'Another-4711' };
    expect((await deck([], own, 'x = "Another-4711"\ngetCurrentSessionAndUser()')).out).toContain('eve');
    expect(JSON.stringify(await lastScript())).toMatch(/"account":"eve".*•••/);
    expect(await deck(['1'])).toMatchObject({
      code: 2,
      err: expect.stringMatching(/deck: This cluster.*DOLPHINDB_PASSWORD/s),
    });
    const wrong = await deck(['1'], { ...own, DOLPHINDB_PASSWORD: 'wrong' });
    expect(wrong).toMatchObject({ code: 3, err: expect.stringContaining('QUERY-LOGIN-REJECTED') });
  });
});
