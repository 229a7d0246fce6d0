import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { query } from '@/lib/testing/test-database';
import { leanCluster, planted } from './support/arrange.ts';
import { Client, once } from './support/client.ts';
import { file, groupLines } from './support/config.ts';
import { action, commandFor, newToken } from './support/deck-command.ts';
import { hosts } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { deckGone, expect, test } from './support/test.ts';

test.use({ scenario: leanCluster, shared: true });

const DATABASE = 'dfs://months';
const REQUIRED_QUERIES = [
  ['/logs', '?nodes=datanode1'],
  ['/config/compare', '?sourceClusterId={clusterId}'],
  ['/months', `?database=${DATABASE}`],
];

/** Returns a client that knows only the token and the OpenAPI document. */
async function clientFrom(url: string, token: string) {
  // While a command blocks this process, it would not notice that Deck has closed an idle connection.
  const fresh = { connection: 'close' };
  const document = await (await fetch(`${url}/api/v1/openapi.json`, { headers: fresh })).json();
  const paths: Record<string, Record<string, { operationId: string; description: string }>> = document.paths;
  const routes = Object.entries(paths).flatMap(([template, methods]) =>
    Object.entries(methods).map(([method, about]) => ({ template, method, ...about })),
  );
  const call = async (id: string, params: Record<string, string> = {}, body?: object, key?: string) => {
    const { template = '', method } = routes.find(({ operationId }) => operationId === id) ?? {};
    const headers = { ...fresh, authorization: `Bearer ${token}`, ...(key && { 'idempotency-key': key }) };
    const [, search = ''] = REQUIRED_QUERIES.find(([part]) => template.includes(part)) ?? [];
    const address = (template + search).replace(/\{(\w+)\}/g, (_, name) => params[name] ?? '');
    const response = await fetch(url + document.servers[0].url + address, {
      method,
      headers,
      body: JSON.stringify(body),
    });
    if (response.headers.get('content-type')?.startsWith('text/event-stream')) {
      await response.body?.cancel();
      return { http: response.status };
    }
    return { http: response.status, ...(await response.json()) };
  };
  return { call, routes };
}

test('a script with a token and the OpenAPI document changes a parameter with a rolling restart', async ({
  page,
  deck,
  allowConsole,
}) => {
  await signIn(page);
  await page.goto('/hosts');
  await navigate(page, 'Main', 'My account', 'API tokens');
  await page.getByRole('button', { name: 'New token' }).click();
  await page.getByLabel('Name', { exact: true }).fill('pipeline');
  await page.getByLabel('Role').selectOption('operator');
  await page.getByRole('combobox', { name: 'Clusters' }).selectOption('selected');
  await page.getByRole('group', { name: 'Selected clusters' }).getByRole('checkbox').check();
  await page.getByRole('button', { name: 'Create token' }).click();
  const token = (await page.getByTestId('api-token').textContent()) ?? '';
  expect((await page.request.get('/api/v1/clusters')).status(), 'a session is no token').toBe(401);

  const { call, routes } = await clientFrom(deck.url, token);
  const clusterId = (await call('listClusters')).items[0].id;
  await until('a healthy cluster', async () => (await call('getStatus', { clusterId })).healthy);
  const { documents } = await call('getConfig', { clusterId });
  const { key, text, hash } = documents.find((each: { key: string }) => each.key === 'cluster.cfg');
  const edit = { key, text: `${text}datanode2.maxSubQueueDepth=123456\n`, baseHash: hash };
  const input = { documents: [edit], restart: 'rolling' };
  const { blocked, findings, word } = await call('reviewConfigure', { clusterId }, { input });
  expect(blocked).toBe(false);
  const body = { input, consent: { accepted: findings.map((each: { key: string }) => each.key), word } };
  const start = () => call('startConfigure', { clusterId }, body, 'change-1');
  const [{ runId }, retry] = await Promise.all([start(), start()]);
  expect(retry).toEqual({ http: 202, state: 'started', runId });
  await until('the end of the run', async () => (await call('getRun', { runId })).active === false);
  expect(await call('getRun', { runId })).toMatchObject({ status: 'succeeded' });
  expect(String(await once(`${hosts[1]}:8802`, 'getConfig', ['maxSubQueueDepth']))).toBe('123456');

  expect(await call('listPluginFiles', { clusterId })).toMatchObject({ http: 200, items: [] });
  const viewer = await clientFrom(deck.url, await newToken(page, deck.url, 'reader', 'viewer'));
  // That list has the hashes of scripts, which may hold passwords.
  expect(await viewer.call('listPluginFiles', { clusterId })).toMatchObject({ http: 403 });
  const ids = { clusterId, runId, number: '2', hostId: (await call('listHosts')).items[0].id };
  const everywhere = await clientFrom(deck.url, await newToken(page, deck.url, 'checker', 'operator'));
  expect(await everywhere.call('checkHost', ids, {})).toMatchObject({ http: 200 });
  const stored = JSON.stringify(await query(deck.database, 'SELECT facts FROM "Host"'));
  expect(stored).toContain('-s3SecretAccessKey');
  expect(stored).not.toContain('Planted-');
  const client = await Client.connect(`${hosts[0]}:8802`);
  await client.script(`db = database("${DATABASE}", VALUE, 2024.01.01..2024.01.31)
t = table(take([2024.01.15], 4) as day, 1..4 as price)
db.createPartitionedTable(t, "quotes", "day").append!(t)`);
  client.close();
  const known = (template: string) =>
    [...template.matchAll(/\{(\w+)\}/g)].every(([, name = '']) => name in ids);
  for (const { operationId, description } of routes.filter(
    ({ method, template }) => method === 'get' && known(template),
  )) {
    const answer = await viewer.call(operationId, ids);
    expect
      .soft(answer, operationId)
      .toMatchObject({ http: description.includes('Requires the viewer role') ? 200 : 403 });
    expect.soft(JSON.stringify(answer), operationId).not.toContain('Planted-');
  }

  allowConsole(deckGone);
  await deck.restart();
  expect(await start()).toEqual(retry);
  await page.goto('/audit');
  await expect(page.getByRole('row', { name: /admin \(API token pipeline\).*Start “Configure/ })).toHaveCount(
    1,
  );
  await page.goto('/settings/tokens');
  expect(await page.content()).not.toContain(token);
  await page
    .getByRole('row', { name: /pipeline/ })
    .getByRole('button', { name: 'Revoke…' })
    .click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
  await expect(page.getByRole('row', { name: /pipeline/ })).toContainText('revoked');
  expect((await call('listClusters')).http).toBe(401);
});

test('the deck command applies configuration, and obeys confirmations, freezes and approval', async ({
  page,
  deck,
  arranged: { clusterId = '' },
}, info) => {
  await signIn(page);
  const token = await newToken(page, deck.url, 'command', 'operator');
  let run = await commandFor(deck.url, token);
  const { call } = await clientFrom(deck.url, token);
  await until('a healthy cluster', async () => (await call('getStatus', { clusterId })).healthy);
  const { name } = await call('getCluster', { clusterId });
  const html = async () => (await page.request.get(`/clusters/${clusterId}`)).text();
  await expect.poll(html).toMatch(/>Healthy<.*>\d+ risks</);
  expect(await html()).not.toContain('No verdict');
  expect(run('status', name)).toMatchObject({ code: 0, text: expect.stringMatching(/datanode1 .* running/) });

  const dir = info.outputPath('config');
  expect(run('config pull', dir, '--cluster', name).code).toBe(0);
  const pulled = readdirSync(dir);
  expect(pulled.map((each) => readFileSync(path.join(dir, each), 'utf8')).join()).not.toContain('Planted-');
  expect(run('lint', dir).text).toContain('0 errors, 0 warnings, 1 info');
  appendFileSync(
    path.join(dir, 'cluster.cfg'),
    '# For the morning peak\ndatanode1.maxSubQueueDepth=654321\n',
  );
  appendFileSync(path.join(dir, 'controller-controller1.cfg'), '# Owned by the platform team\n');
  expect(run('config diff', dir)).toMatchObject({ code: 1, text: expect.stringContaining('+datanode1.max') });
  const preview = run('config apply --dry-run --json', dir);
  expect([preview.code, preview.text.includes('Planted-')]).toEqual([0, false]);
  expect(run('config apply', dir).code).toBe(0);
  const secret = `s3SecretAccessKey=${planted.s3SecretAccessKey}`;
  expect(await groupLines()).toEqual(expect.arrayContaining([secret, 'datanode1.maxSubQueueDepth=654321']));
  expect(await file(hosts[0] ?? '', 'controller.cfg')).toMatch(
    new RegExp(`${planted.metricsToken}.*platform`, 's'),
  );
  appendFileSync(path.join(dir, 'cluster.cfg'), 'datanode1.s3SecretAccessKey=***\n');
  expect(run('config apply --json', dir).json().error.code).toBe('CONFIG-MASK');
  expect(run('run stop --cluster', name)).toMatchObject({
    code: 3,
    text: expect.stringContaining(`--confirm ${name}`),
  });

  const rules = {
    clusterId,
    approval: false,
    lockDirect: true,
    timeZone: 'UTC',
    windows: [],
    exceptions: [],
  };
  const save = async (more: object) =>
    expect(await action(page, deck.url, 'updateChangeControl', { ...rules, ...more })).toContain('"ok":true');
  const restart = (...more: string[]) =>
    run('run rolling-restart --set aliases=computenode1 --yes --json --cluster', name, ...more);
  await save({ windows: [{ days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '00:00' }] });
  const frozen = restart();
  expect([frozen.code, frozen.json().error.code]).toEqual([3, 'CHANGE-FROZEN']);
  expect(restart('--override-freeze', 'urgent').json().error.code).toBe('CHANGE-OVERRIDE-FORBIDDEN');

  // The new user makes the request, because an account that the requester has just created cannot approve.
  const otto = { username: 'otto', password: 'a-second-pair-of-eyes' };
  await action(page, deck.url, 'createUser', { ...otto, role: 'operator' });
  await save({ approval: true });
  await signIn(page, otto);
  const ownToken = await newToken(page, deck.url, 'requester', 'operator');
  const requester = await clientFrom(deck.url, ownToken);
  run = await commandFor(deck.url, ownToken);
  const waiting = restart('--idempotency-key', 'job-7');
  expect([waiting.code, waiting.json().request.state]).toEqual([4, 'pending']);
  const request = { clusterId, requestId: waiting.json().request.id };
  expect((await requester.call('approveRequest', request)).error.code).toBe('CHANGE-SELF-APPROVAL');
  const { runId } = await call('approveRequest', request);
  expect(runId).toEqual(expect.any(String));
  const done = restart('--idempotency-key', 'job-7', '--wait');
  expect([done.code, done.json().run]).toMatchObject([0, { id: runId, status: 'succeeded' }]);
});
