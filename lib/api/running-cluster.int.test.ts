import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { processesOf } from '@/e2e/support/hosts';
import { runClient } from '@/lib/cli/client/main';
import { readArguments } from '@/lib/cli/commands/arguments';
import type { RoleName } from '@/lib/core/access/roles';
import { closeAfter } from '@/lib/core/async/closing';
import { checkNow } from '@/lib/health/check-now';
import { verdictMetricsText } from '@/lib/health/metrics';
import { statusHub } from '@/lib/monitoring/status/hub';
import { type WatchedCluster, watchedClusters } from '@/lib/monitoring/status/inventory';
import { ClusterPoller } from '@/lib/monitoring/status/poller';
import { db } from '@/lib/platform/db/client';
import { saveClusterNodesConfigs } from '@/lib/protocols/dolphindb/cluster-config';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { addToken } from '@/lib/testing/access/api';
import { withClient } from '@/lib/testing/client-context';
import { apply, changeOf, groupLines, id, leader, view, withDeployed } from '@/lib/testing/configured';
import { withNode } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { handleApi } from './handle';

let token: string;

withDeployed(sandboxSpec({ dataNodes: 3 }));
const client = withClient();
beforeAll(async () => {
  await db().user.create({ data: { id: 'ci', name: 'ci', email: 'ci', role: 'administrator' } });
  token = await addToken('ci', 'administrator', null);
});

function send(path: string, body?: object): Promise<Response> {
  const init = {
    method: body ? 'POST' : 'GET',
    headers: { authorization: `Bearer ${token}` },
    body: JSON.stringify(body),
  };
  return handleApi(new Request(`http://deck/api/v1/clusters/${id}${path}`, init));
}

async function api(path: string, body?: object) {
  const response = await send(path, body);
  const result = await response.json();
  expect(response.ok, `${path}: ${JSON.stringify(result)}`).toBe(true);
  return result;
}

async function run(path: string, body: object): Promise<void> {
  expect((await ended((await api(path, body)).runId)).status).toBe('succeeded');
}

const patiently = { interval: 250 };

test('a script manages DolphinDB accounts and groups', async () => {
  const trader = async () =>
    (await api('/accounts')).accounts.find(({ name }: { name: string }) => name === 'trader');
  await api('/accounts', { name: 'trader', password: 'Trader-123', isAdmin: false, groups: [] });
  await api('/account-groups', { name: 'desk', members: [] });
  await api('/account-groups/desk', { members: ['trader'] });
  await api('/accounts/trader/rights', { how: 'grant', right: 'TABLE_READ', object: '*' });
  await api('/accounts/trader/disable', {});
  expect(await trader()).toMatchObject({
    groups: ['desk'],
    disabled: true,
    rights: [{ right: 'ACCESS_READ' }],
  });
  await api('/accounts/trader/password', { password: 'Trader-456' });
  expect((await trader()).disabled).toBe(false);
  await api('/account-groups/desk/delete', {});
  await api('/accounts/trader/delete', {});
  expect(await trader()).toBeUndefined();
});

async function deck(line: string, role: RoleName = 'administrator'): Promise<{ code: number; text: string }> {
  const env = { ...client({}, role).env, DECK_ACCOUNT_PASSWORD: 'Garnet-4711' };
  for (const [key, value] of Object.entries(env)) vi.stubEnv(key, value);
  const { words, flags } = readArguments(line.replace('CLUSTER', id).split(' '));
  let text = '';
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((chunk) => {
      text += chunk;
      return true;
    }),
  );
  const code = await runClient(words, flags, 'en').finally(() => {
    for (const spy of spies) spy.mockRestore();
    vi.unstubAllEnvs();
  });
  return { code, text };
}

test('“deck accounts” adds readers and writers, who can do that and no more', async () => {
  const asAdmin = (script: string) => withNode(8802, (session) => session.run(script));
  const newTable = (path: string, name: string) =>
    `database("${path}").createPartitionedTable(table(1..2 as id), "${name}", "id")`;
  const newDatabase = (path: string) => `database("${path}", VALUE, 1..2); ${newTable(path, 't')}`;
  /** Returns what the user can do in a database. */
  async function abilities(user: string, path: string, table = 't'): Promise<string[]> {
    const scripts = {
      read: `select * from loadTable("${path}", "${table}")`,
      write: `loadTable("${path}", "${table}").append!(table(1..2 as id))`,
      create: newTable(path, 'own'),
      drop: `dropTable(database("${path}"), "${table}")`,
    };
    return closeAfter(await openSession({ host: addresses[0], port: 8802 }), async (session) => {
      await session.login(user, 'Garnet-4711');
      const able: string[] = [];
      for (const [what, script] of Object.entries(scripts))
        await session.run(script).then(
          () => able.push(what),
          (error) => expect(JSON.stringify(error.detail)).toMatch(/Not granted|NoPrivilege/),
        );
      return able;
    });
  }
  await asAdmin(newDatabase('dfs://a'));
  onTestFinished(async () => void (await asAdmin('dropDatabase("dfs://a"); dropDatabase("dfs://b")')));
  const added = await deck('accounts add CLUSTER reader --access read-only --note T-1');
  expect(added).toMatchObject({ code: 0, text: expect.stringMatching(/TABLE_READ \*.*deck connect /s) });
  await deck('accounts add CLUSTER writer --access writer');
  await deck('accounts add CLUSTER loader --access writer --database dfs://a');
  await asAdmin(`${newDatabase('dfs://b')}; ${newTable('dfs://a', 'later')}`);
  expect(await abilities('reader', 'dfs://b')).toEqual(['read']);
  expect(await abilities('writer', 'dfs://b')).toEqual(['read', 'write']);
  expect(await abilities('loader', 'dfs://a', 'later')).toEqual(['read', 'write']);
  expect(await abilities('loader', 'dfs://b')).toEqual([]);
  const entries = await db().auditEntry.findMany({ where: { action: 'account.create' } });
  expect(entries.map(({ details }) => details)).toContainEqual(
    expect.objectContaining({ account: 'reader', granted: ['TABLE_READ *'], note: 'T-1' }),
  );
  expect(JSON.stringify(entries) + added.text).not.toContain('Garnet');

  expect((await deck('accounts grant CLUSTER loader read-only', 'operator')).code).toBe(3);
  const partly = await deck('accounts grant CLUSTER loader read-only --database dfs://c --database dfs://b');
  expect(partly).toMatchObject({ code: 3, text: expect.stringContaining('Not done: DB_READ dfs://c') });
  expect(await abilities('loader', 'dfs://b')).toEqual(['read']);
  await deck('accounts revoke CLUSTER loader DB_WRITE --database dfs://a');
  expect(await abilities('loader', 'dfs://a')).toEqual(['read']);
  await api('/account-groups', { name: 'staff', members: ['loader'] });
  await deck('accounts grant CLUSTER staff TABLE_READ --database dfs://a --table t');
  expect(JSON.parse((await deck('accounts revoke CLUSTER loader writer --json')).text)).toMatchObject({
    remaining: [{ from: 'staff', permission: 'TABLE_READ dfs://a/t' }],
  });
  expect(await abilities('loader', 'dfs://b')).toEqual([]);
  expect(await deck('accounts revoke CLUSTER reader read-only --database dfs://a')).toMatchObject({
    code: 3,
    text: expect.stringContaining('reader still has TABLE_READ *'),
  });

  expect((await deck('accounts disable CLUSTER admin --yes')).text).toContain('ACCOUNT-OWN');
  expect((await deck('accounts disable CLUSTER reader')).text).toContain('add: --yes');
  expect(await abilities('reader', 'dfs://a')).toEqual(['read']);
  expect((await deck('accounts disable CLUSTER reader --yes')).code).toBe(0);
  await expect(abilities('reader', 'dfs://a')).rejects.toMatchObject({ code: 'DDB-AUTH' });
  expect((await deck('accounts list CLUSTER', 'operator')).text).toMatch(/reader +disabled .*TABLE_READ \*/);
});

test('a script restores or adopts drift, and reverts a revision', async () => {
  const line = 'maxSubQueueDepth=20000000';
  const drift = async () => {
    const lines = [...(await groupLines()), line];
    await withNode(8800, (session) => saveClusterNodesConfigs(session, lines), (await leader()).host);
    expect((await api('/config/drift/check', {})).items).toMatchObject([{ name: 'maxSubQueueDepth' }]);
  };
  await drift();
  const back = await api('/config/drift/review-restore', {});
  expect(await (await send('/operations/configure/start', back)).text()).toContain('CONFIG-HAND-EDIT');
  const { findings } = await api('/operations/configure/review', back);
  const accepted = findings.flatMap(({ accept, key }) => (accept ? key : []));
  await run('/operations/configure/start', { ...back, consent: { accepted } });
  expect(await groupLines()).not.toContain(line);
  await drift();
  const { shown } = await api('/config/drift/review-adopt', {});
  expect((await api('/config/drift/adopt', { shown })).revision).toBeGreaterThan(1);
  const { input } = await api('/config/revisions/1/review-revert', {});
  await run('/operations/configure/start', { input });
  expect(await groupLines()).not.toContain(line);
});

test('a script switches automatic restarts and inspects the cluster', async () => {
  const on = !(await api('/auto-restart')).on;
  await run('/auto-restart', { on });
  expect(await api('/auto-restart')).toEqual({ on });
  expect((await send('/work')).status).toBe(503);
  const [inventory] = await watchedClusters();
  const poller = new ClusterPoller(inventory as WatchedCluster, {
    intervalMs: () => 1000,
    changed: () => {},
    confirmed: () => {},
  });
  statusHub().pollers.set(id, poller);
  onTestFinished(() => {
    poller.stop();
    statusHub().pollers.clear();
  });
  await expect.poll(async () => (await api('/work')).sessions.length, patiently).toBeGreaterThan(0);
  expect((await api('/streams')).paths.total).toBe(0);
  expect((await api('/replicas/check', {})).checkedAt).toBeDefined();
  expect((await api('/services')).hosts[0].services[0]).toMatchObject({ file: 'not-installed' });
  expect((await api('/launchers')).nodes[0]).toMatchObject({ launcher: 'direct', questions: [] });
  expect((await api('/plugins')).nodes[0].files.installed).toBeInstanceOf(Array);
  expect(await api('/kept-tables')).toEqual({ tables: [] });
  expect((await api('/licence-files')).hosts[0].file.name).toBe('dolphindb.lic');
  expect(await api('/compatibility/check', {})).toEqual(await api('/compatibility'));

  await expect.poll(async () => (await api('/status')).healthy, patiently).toBe(true);
  await checkNow(id);
  // The tutorial's memory limits are more than most test machines have.
  const { entries } = await api('/health');
  for (const { key, level, subjects } of entries.filter((each: { key: string }) => each.key === 'V-RES-02'))
    await api('/health/risks', {
      key,
      level,
      subjects,
      reason: 'test',
      endsAt: new Date(Date.now() + 3_600_000),
    });
  const critical = async () =>
    (await api('/status')).reasons.filter(({ level }: { level: string }) => level === 'critical');
  expect(await critical()).toEqual([]);
  const state = { expected: [], missing: [{ kind: 'engine', name: 'bars' }] };
  await db().nodeWork.deleteMany();
  await db().nodeWork.create({ data: { clusterId: id, alias: 'datanode1', runId: 'r', state } });
  expect(await critical()).toMatchObject([{ key: 'work-missing' }]);
  const [listed] = (await api('/../../clusters')).items;
  for (const health of [await api('/status'), (await api('')).health, listed.health])
    expect(health).toMatchObject({ healthy: true, verdict: 'critical' });
  expect((await verdictMetricsText()).match(/verdict="\w+"\} 1/g)).toEqual(['verdict="critical"} 1']);
  await db().nodeWork.deleteMany();

  const sound = { service: { reads: 'yes', writes: 'yes' }, incidents: [], nextStep: null };
  for (const { answers } of [await api('/status'), await api('/health'), listed.health])
    expect(answers).toMatchObject(sound);
  await onHost(
    0,
    `kill -9 ${(await processesOf(addresses[0])).find(({ command }) => command.includes('-mode agent')).pid}`,
  );
  await expect
    .poll(async () => (await api('/state')).nextStep?.command, patiently)
    .toContain('deck run start');
  const { incidents, nextStep } = await api('/state');
  expect(await critical()).toMatchObject([{ key: 'node-down', incident: incidents[0].key }]);
  await run(`/operations/${nextStep.operation}/start`, {
    input: nextStep.input,
    consent: { accepted: [], routine: true },
  });
  await expect.poll(() => api('/state'), patiently).toMatchObject(sound);
});

test('a script creates a report, accepts a risk and downloads a support bundle', async () => {
  await api('/health/reports', {});
  await expect.poll(() => api('/health/reports'), patiently).toMatchObject({ isCreating: false });
  const { entries } = await api(`/health/reports/${(await api('/health/reports')).rows[0].id}`);
  const { key, level, subjects } = entries.find((each: { level: string }) => each.level === 'warning');
  const accepted = async () =>
    (await api('/health')).entries.find((each: { key: string }) => each.key === key).accepted;
  await api('/health/risks', {
    key,
    level,
    subjects,
    reason: 'CHG-3',
    endsAt: new Date(Date.now() + 3_600_000),
  });
  expect(await accepted()).toMatchObject({ reason: 'CHG-3' });
  await api('/health/risks/withdraw', { key });
  for (const enabled of [true, false]) {
    await api('/health/write-probe', { enabled });
    expect(await api('/health/write-probe')).toEqual({ enabled });
  }
  expect(await accepted()).toBeUndefined();

  await api('/support/bundles', { aliases: ['datanode1'], range: { minutes: 5 } });
  await expect.poll(() => api('/support'), patiently).toMatchObject({ bundle: { state: 'ready' } });
  const bundle = `/support/bundles/${(await api('/support')).bundle.id}`;
  expect((await (await send(bundle)).text()).slice(0, 2)).toBe('PK');
  await api(`${bundle}/delete`, {});
  expect((await send(bundle)).status).toBe(404);
});

test('a new node needs a confirmation if its volume already holds files', async () => {
  await apply(changeOf(await view(), 'cluster.cfg', 'extra%.volumes', '/tmp/theirs/<ALIAS>'));
  await apply(changeOf(await view(), 'cluster.cfg', 'maxMemSize', '1'));
  const add = [{ alias: 'extra1', role: 'datanode', host: addresses[0], port: 8810 }];
  const input = { hosts: [], add, remove: [], start: true, restart: 'later', note: '' };
  const rules = async () =>
    (await api('/operations/setup/review', { input })).findings.map(({ rule }) => rule);
  expect(await rules()).not.toContain('DEPLOY-DATA-EXISTS');
  await onHost(0, 'mkdir -p /tmp/theirs/extra1 && touch /tmp/theirs/extra1/rows');
  onTestFinished(async () => void (await onHost(0, 'rm -r /tmp/theirs')));
  expect(await rules()).toContain('DEPLOY-DATA-EXISTS');
});
