// @needs hosts=0
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { updateUser } from '@/lib/identity/auth/update-user';
import { db } from '@/lib/platform/db/client';
import { newAgeKey } from '@/lib/table-backups/offsite-storage/age-key';
import { addToken } from '@/lib/testing/access/api';
import { lockCluster, storeTarget } from '@/lib/testing/access/scene';
import {
  cluster,
  done,
  get,
  post,
  target,
  tokenOf,
  tomorrow,
  withApi,
  wrongFields,
} from '@/lib/testing/api-calls';

withApi();

test('a token creates users, and grants and removes their roles', async () => {
  const clusters = { [target.clusterId]: 'operator' };
  const user = await post('/users', { username: 'bob', role: 'none', clusters });
  expect(user).toMatchObject({ status: 200, clusters });
  const path = `/users/${user.id}`;
  expect(await post(path, { role: 'viewer', disabled: true })).toMatchObject({
    role: 'viewer',
    disabled: true,
    clusters,
  });
  expect(await wrongFields(path, { clusters: { equity: 'viewer' } })).toEqual(['clusters.equity']);
  expect((await post(path, { clusters: {} })).clusters).toEqual({});
  expect(await post(`${path}/delete`)).toEqual(done);
  expect((await get(path)).status).toBe(404);
});

test('a token cannot set a password, change its owner or appoint an administrator', async () => {
  await tokenOf('carl', 'viewer');
  await tokenOf('dora', 'administrator');
  expect((await post('/users/dora', { disabled: true })).disabled).toBe(true);
  const password = 'a long enough password';
  const stored = async () => [await get('/users'), await db().account.findMany()];
  const before = await stored();
  for (const [path, body] of [
    ['/users', { username: 'eve', role: 'operator', password }],
    ['/users', { username: 'eve', role: 'administrator' }],
    ['/users/ann', { password }],
    ['/users/ann', { clusters: { [target.clusterId]: 'administrator' } }],
    ['/users/carl', { password }],
    ['/users/carl', { role: 'administrator' }],
    ['/users/dora', { disabled: false }],
  ] as const)
    expect(await post(path, body), path).toMatchObject({
      status: 403,
      error: { code: 'ACCESS-TOKEN-LIMIT' },
    });
  expect(await stored()).toEqual(before);
  expect(await db().auditEntry.count({ where: { action: 'access.denied', userId: 'ann' } })).toBeGreaterThan(
    0,
  );
  await updateUser({ id: 'carl', role: 'administrator' }, { userId: 'ann', userName: 'ann' });
  expect((await get('/users/carl')).role).toBe('administrator');
});

test('a weakening change becomes a request that only an independent user can approve', async () => {
  const at = `/clusters/${(await storeTarget('bonds', 2)).clusterId}`;
  const fields = {
    name: 'nightly',
    nodeAlias: 'datanode1',
    directory: '/backup/bonds',
    cron: '0 2 * * *',
    timeZone: 'UTC',
    keepDaily: 7,
    keepWeekly: 4,
    keepMonthly: 0,
    includeSettings: false,
  };
  expect((await post(`${at}/backup-policies`, { ...fields, cron: 'often' })).error.fields).toHaveProperty(
    'cron',
  );
  const policy = `${at}/backup-policies/${(await post(`${at}/backup-policies`, fields)).id}`;
  expect(await post(`${at}/change-control`, { approval: true })).toMatchObject({
    approval: true,
    locked: true,
  });
  expect(await post(policy, { keepDaily: 9, drillCron: null })).toMatchObject({ ...fields, keepDaily: 9 });
  const second = await tokenOf('fay', 'operator');
  const promoted = await tokenOf('gus', 'operator');
  for (const role of ['viewer', 'operator']) await post('/users/gus', { role });
  for (const [path, body, read, after] of [
    [policy, { keepDaily: 1 }, policy, { keepDaily: 1 }],
    [`${policy}/delete`, {}, policy, { status: 404 }],
    [`${at}/backup-schedule`, { keep: 1 }, `${at}/backup-schedule`, { keep: 1 }],
    [`${at}/change-control/unlock`, { reason: 'CHG-1' }, `${at}/change-control`, { locked: false }],
    [`${at}/change-control`, { approval: false }, `${at}/change-control`, { approval: false }],
  ] as const) {
    const { status, error } = await post(path, body);
    expect([status, error.code], path).toEqual([409, 'CHANGE-REQUESTED']);
    const request = `${at}/requests/${error.requestId}`;
    expect((await get(request)).review.meaning).toHaveLength(1);
    expect((await post(`${request}/approve`)).error.code).toBe('CHANGE-SELF-APPROVAL');
    expect((await post(`${request}/approve`, {}, promoted)).error.code).toBe('CHANGE-APPROVER-DEPENDENT');
    expect(await post(`${request}/approve`, { startAt: tomorrow() }, second)).toHaveProperty(
      'error.fields.startAt',
    );
    expect(await get(read)).not.toMatchObject(after);
    expect((await post(`${request}/approve`, {}, second)).state).toBe('applied');
    expect(await get(read)).toMatchObject(after);
  }
});

test('a locked cluster names the route that unlocks it', async () => {
  onTestFinished(await lockCluster(target));
  const { status, error } = await post(`${cluster}/accounts/trader/delete`);
  expect([status, error.code]).toEqual([409, 'CHANGE-LOCKED']);
  expect(error.remedy.targets).toContain('POST /clusters/{clusterId}/change-control/unlock reason');
});

test('a channel keeps its secret address through a change, and never returns it', async () => {
  const received: unknown[] = [];
  const server = createServer((request, response) => response.end(String(received.push(request.url)))).listen(
    0,
    '127.0.0.1',
  );
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/hush`;
  const channel = {
    kind: 'webhook',
    preset: 'json',
    name: 'ops',
    enabled: true,
    severity: 'critical',
    language: 'en',
  };
  expect(await wrongFields('/channels', channel)).toEqual(['url']);
  const routing = { clusters: ['equity'], rules: null, repeatMinutes: null, mentions: [] };
  expect(await wrongFields('/channels', { ...channel, url, routing })).toEqual(['routing.clusters']);
  const path = `/channels/${(await post('/channels', { ...channel, url, secret: 'hush' })).id}`;
  expect(await post(path, { ...channel, name: 'desk' })).toMatchObject({
    name: 'desk',
    config: { signed: true },
  });
  expect((await post(`${path}/test`)).ok).toBe(true);
  expect(received).toEqual(['/hush']);
  expect(JSON.stringify(await get('/channels'))).not.toContain('hush');
  expect(await post(`${path}/delete`)).toEqual(done);
});

test('a saved secret of a channel is not used for another server or without encryption', async () => {
  const common = { enabled: false, severity: 'critical', language: 'en' };
  const hook = { ...common, name: 'hook', kind: 'webhook', preset: 'json', url: 'http://127.0.0.1:1/a' };
  const mail = {
    ...common,
    name: 'mail',
    kind: 'email',
    host: '127.0.0.1',
    port: 1,
    tls: 'starttls',
    user: 'deck',
    from: 'a@example.com',
    to: ['b@example.com'],
  };
  for (const [channel, field, harmless, moved] of [
    [hook, 'secret', { url: 'http://127.0.0.1:1/b' }, { url: 'http://127.0.0.1:2/a' }],
    [mail, 'password', { tls: 'tls' }, { tls: 'none' }],
  ] as const) {
    const path = `/channels/${(await post('/channels', { ...channel, [field]: 'hush' })).id}`;
    expect((await post(path, { ...channel, ...harmless })).status).toBe(200);
    expect.soft(await post(path, { ...channel, ...moved })).toHaveProperty(['error', 'fields', field]);
    expect((await post(path, { ...channel, ...moved, [field]: 'hush' })).status).toBe(200);
  }
});

test('an off-site target keeps its key through a change, and never returns it', async () => {
  const location = {
    kind: 's3',
    endpoint: 'http://127.0.0.1:9000',
    region: 'us-east-1',
    bucket: 'deck',
    prefix: '',
    pathStyle: true,
    accessKey: 'deck',
  };
  const vague = { name: 'vault', location };
  expect(await wrongFields('/offsite-targets', vague)).toEqual(['encryptionKey', 'clusterIds']);
  const vault = { ...vague, encryptionKey: newAgeKey(), clusterIds: null };
  expect(await wrongFields('/offsite-targets', vault)).toEqual(['secretKey']);
  const { id } = await post('/offsite-targets', { ...vault, secretKey: 'hush', rateLimit: 5 });
  const kept = await post(`/offsite-targets/${id}`, { name: 'vault' });
  expect(kept).toMatchObject({ isEncrypted: true, clusterIds: null });
  const changed = await post(`/offsite-targets/${id}`, { clusterIds: [target.clusterId] });
  expect(changed).toMatchObject({ location, rateLimit: 5, clusterIds: [target.clusterId] });
  expect(JSON.stringify(changed)).not.toContain('hush');
  expect((await get(`${cluster}/offsite-targets`)).items).toEqual([{ id, name: 'vault' }]);
  expect(await post(`/offsite-targets/${id}/delete`)).toEqual(done);
});

test('a token of one cluster ends only that cluster’s silences', async () => {
  const own = await addToken('ann', 'operator', [target.clusterId]);
  const silence = { reason: 'CHG-2', endsAt: tomorrow() };
  const all = await post('/silences', silence);
  const one = await post(`${cluster}/silences`, silence, own);
  expect((await post(`${cluster}/silences/${all.id}/end`, {}, own)).status).toBe(404);
  expect(await post(`${cluster}/silences/${one.id}/end`, {}, own)).toEqual(done);
  expect((await get('/silences', own)).items).toMatchObject([
    { id: all.id, active: true },
    { id: one.id, active: false },
  ]);
});

test('an update keeps the fields that it leaves out', async () => {
  const pattern = await post('/log-patterns', { name: 'slow', text: 'slow', severity: 'warning' });
  for (const [path, first, second] of [
    ['/settings/monitoring', { idleS: 20 }, { historyD: 30 }],
    ['/settings/general', { driftMinutes: 5 }, { imageRepository: 'bank/dolphindb' }],
    ['/alert-rules/stream-backlog', { forS: 7 }, { enabled: false }],
    [`/log-patterns/${pattern.id}`, { enabled: false }, { text: 'slower' }],
    [`${cluster}/backup-schedule`, { copyTo: { hostId: target.hostId, dir: '/backup/meta' } }, { keep: 20 }],
  ] as const) {
    await post(path, first);
    expect(await post(path, second), path).toMatchObject({ ...first, ...second });
  }
  expect(await post(`${cluster}/backup-schedule`, { copyTo: null })).not.toHaveProperty('copyTo');
  expect((await post('/alert-rules/stream-backlog/reset')).isStandard).toBe(true);
});

test('what a route stores can be read back, and its body cannot name another cluster', async () => {
  const settings = { cron: '0 8 * * 1', timeZone: 'UTC', language: 'zh', channelIds: [] };
  const receiver = { enabled: false, host: '127.0.0.1', port: 6514, tls: false, ca: '', clientCert: '' };
  for (const [path, body, read, shown] of [
    [
      `${cluster}/alert-thresholds/stream-backlog`,
      { threshold: 5000 },
      '/alert-thresholds',
      { items: [{ threshold: 5000 }] },
    ],
    [`${cluster}/health/reports/schedule`, settings, `${cluster}/health/reports`, { schedule: { settings } }],
    [`${cluster}/query-accounts`, { on: true }, `${cluster}/query-accounts`, { on: true }],
    ['/settings/audit-forwarding', receiver, '/settings/audit-forwarding', { receiver }],
  ] as const) {
    expect(await wrongFields(path, { ...body, clusterId: 'other' })).toEqual(['clusterId']);
    expect(await post(path, body), path).toEqual(done);
    expect(await get(read)).toMatchObject(shown);
  }
});
