// @needs hosts=0
import { beforeEach, expect, test } from 'vitest';
import type { Access } from '@/lib/core/access/access';
import type { RoleName } from '@/lib/core/access/roles';
import { storeAccess } from '@/lib/identity/auth/grants';
import { createToken, revokeToken, tokenSettings } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';
import { stopEngine } from '@/lib/runs/shutdown';
import { newCluster } from '@/lib/testing/runs/database';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import { ended, type FakeWorld, planOf } from '@/lib/testing/runs/plans';
import { restart } from '@/lib/testing/runs/with-database';
import { handleApi } from './handle';

let world: FakeWorld;
let clusterId: string;
let owner: { userId: string; userName: string };
let users = 0;

withEngine((scene) => {
  ({ world, clusterId } = scene);
});

async function newUser(role: RoleName) {
  const name = `user${++users}`;
  await db().user.create({ data: { id: name, name, username: name, email: name, role } });
  return { userId: name, userName: name };
}

beforeEach(async () => {
  owner = await newUser('operator');
});

const newToken = (role: RoleName = 'operator', clusterIds: string[] | null = null, name = 'ci') =>
  createToken({ name, role, clusterIds, days: 7 }, owner);

async function call(secret: string, line: string, body?: unknown, key?: string) {
  const [method, path] = line.split(' ');
  const headers = { authorization: `Bearer ${secret}`, ...(key && { 'idempotency-key': key }) };
  const init = { method, headers, body: typeof body === 'string' ? body : JSON.stringify(body) };
  const response = await handleApi(new Request(`http://deck/api/v1${path}`, init));
  return { status: response.status, headers: response.headers, ...(await response.json()) } as const;
}

/** A run that fails each time it is resumed. */
async function failedRun(): Promise<string> {
  world.behaviours.set('a', () => Promise.reject(new Error('always')));
  return (await ended(await startRun(planOf({ steps: [{ key: 'a' }] }), clusterId))).id;
}

const attempts = async (id: string) => (await db().run.findUniqueOrThrow({ where: { id } })).attempt;

test('a token is stored only as a hash, and fails once revoked or expired, or if its owner is disabled or deleted', async () => {
  const endings: [RegExp, (id: string) => Promise<unknown>][] = [
    [/revoked/, (id) => revokeToken({ id }, owner)],
    [/expired/, (id) => db().apiToken.update({ where: { id }, data: { expiresAt: new Date() } })],
    [/disabled/, () => db().user.update({ where: { id: owner.userId }, data: { disabledAt: new Date() } })],
    [/not valid/, () => db().user.delete({ where: { id: owner.userId } })],
  ];
  for (const [reason, end] of endings) {
    owner = await newUser('operator');
    const { id, secret } = await newToken();
    expect(await call(secret, 'GET /token')).toMatchObject({ status: 200, name: 'ci', role: 'operator' });
    const stored = [await db().apiToken.findMany(), await db().auditEntry.findMany()];
    expect(JSON.stringify(stored)).not.toContain(secret.slice(5));
    await end(id);
    const { status, error, headers } = await call(secret, 'GET /token');
    expect([status, headers.get('www-authenticate')]).toEqual([401, 'Bearer']);
    expect(error.text.en).toMatch(reason);
  }
});

test('a token is limited to its own role and clusters, and to its owner’s current permissions', async () => {
  const other = await newCluster();
  const runId = await failedRun();
  await expect(newToken('administrator')).rejects.toMatchObject({ code: 'AUTH-FORBIDDEN' });
  const viewer = await newToken('viewer', null, 'a');
  const elsewhere = await newToken('operator', [other], 'b');
  const all = await newToken('operator', null, 'c');
  const pause = async ({ secret }: { secret: string }) =>
    (await call(secret, `POST /runs/${runId}/pause`)).error.code;
  expect([await pause(viewer), await pause(elsewhere), await pause(all)]).toEqual([
    'AUTH-FORBIDDEN',
    'NOT-FOUND',
    'RUN-NO-PAUSE',
  ]);
  for (const list of ['/runs', `/runs?clusterId=${clusterId}`, `/audit?clusterId=${clusterId}`]) {
    expect((await call(elsewhere.secret, `GET ${list}`)).items, list).toEqual([]);
    expect((await call(viewer.secret, `GET ${list}`)).items, list).not.toEqual([]);
  }
  const reduce = (access: Access) =>
    db().$transaction((tx) => storeAccess(tx, owner.userId, access, { userName: 'test' }));
  await reduce({ deck: 'viewer', clusters: {} });
  expect(await pause(all)).toBe('AUTH-FORBIDDEN');
  await reduce({ clusters: { [other]: 'operator' } });
  expect(await pause(all)).toBe('NOT-FOUND');
});

test('only the owner and administrators see and revoke a token', async () => {
  const { id, secret } = await newToken();
  await expect(newToken()).rejects.toMatchObject({ code: 'TOKEN-NAME-TAKEN' });
  await expect(newToken('viewer', null, 'x) admin (y')).rejects.toMatchObject({ code: 'TOKEN-NAME' });
  const stranger = await newUser('operator');
  expect((await tokenSettings(stranger.userId, { deck: 'operator', clusters: {} })).rows).toEqual([]);
  await expect(revokeToken({ id }, stranger)).rejects.toThrow();
  expect((await call(secret, 'GET /token')).status).toBe(200);
  await revokeToken({ id }, await newUser('administrator'));
  expect((await call(secret, 'GET /token')).status).toBe(401);
});

test('pagination neither skips nor repeats rows with the same timestamp while rows are being added', async () => {
  const { secret } = await newToken();
  const at = new Date();
  const add = async () => {
    const run = { clusterId, kind: 'deploy', status: 'failed', requestedBy: 'anna', createdAt: at };
    const alert = { clusterId, rule: 'node-down', subject: '', severity: 'info', raisedAt: at };
    const title = { en: 'a', zh: 'a' };
    await db().run.create({ data: { ...run, plan: { title } } });
    await db().alert.create({ data: { ...alert, message: title } });
    const entry = { userName: 'anna', action: 'run.create', outcome: 'begun' };
    await db().auditEntry.create({ data: { ...entry, objectType: 'cluster', objectId: clusterId } });
  };
  for (let n = 0; n < 4; n++) await add();
  for (const list of ['runs', 'alerts', 'audit']) {
    const page = (more: string) => call(secret, `GET /${list}?clusterId=${clusterId}${more}`);
    const { items: all } = await page('');
    expect(all.length).toBeGreaterThan(3);
    const first = await page('&limit=3');
    await add();
    const second = await page(`&limit=${all.length - 3}&cursor=${first.next}`);
    expect([...first.items, ...second.items], list).toEqual(all);
    expect(second.next).toBeNull();
  }
});

test('bad requests return errors in a consistent format that names the cause', async () => {
  const { secret } = await newToken();
  const stop = `POST /clusters/${clusterId}/operations/stop/start`;
  const cases: [string, unknown, number, string, string?][] = [
    ['GET /nothing', undefined, 404, 'NOT-FOUND'],
    ['GET /runs/none/log', undefined, 404, 'NOT-FOUND'],
    ['GET /clusters/none/backups', undefined, 404, 'NOT-FOUND'],
    ['DELETE /runs', undefined, 405, 'API-METHOD'],
    ['GET /runs?limit=501', undefined, 400, 'INVALID', 'limit'],
    ['GET /runs?cursor=abc', undefined, 400, 'INVALID', 'cursor'],
    ['GET /runs?cluster=a', undefined, 400, 'INVALID', 'cluster'],
    [stop, '{', 400, 'INVALID'],
    [stop, { input: { alias: ['dn1'] } }, 400, 'INVALID', 'input.alias'],
    [stop, { aliases: ['dn1'] }, 400, 'INVALID', 'aliases'],
    [stop, { input: { aliases: [] } }, 400, 'INVALID', 'input.aliases'],
    [stop, { input: { clusterId: 'other' } }, 400, 'INVALID', 'input.clusterId'],
  ];
  for (const [line, body, status, code, field] of cases) {
    const text = { en: expect.any(String), zh: expect.any(String) };
    const error = { code, text, ...(field && { fields: { [field]: text } }) };
    expect(await call(secret, line, body), `${line} ${field}`).toMatchObject({ status, error });
  }
});

test('an idempotency key starts one run across concurrent retries and a restart, and the audit log names the token', async () => {
  const { secret } = await newToken();
  const runId = await failedRun();
  const resume = (body = {}) => call(secret, `POST /runs/${runId}/resume`, body, 'key-1');
  const started = { status: 202, state: 'started', runId };
  const answers = await Promise.all([resume(), resume(), resume(), resume()]);
  expect(answers).toMatchObject([started, started, started, started]);
  expect(answers.filter(({ headers }) => headers.has('idempotency-replayed'))).toHaveLength(3);
  await ended(runId);
  await stopEngine({ graceMs: 3000 });
  await restart();
  expect(await resume()).toMatchObject(started);
  expect(await resume({ note: 'other' })).toMatchObject({
    status: 422,
    error: { code: 'IDEMPOTENCY-KEY-REUSED' },
  });
  expect(await attempts(runId)).toBe(2);
  const { items } = await call(secret, `GET /audit?clusterId=${clusterId}&action=run.resume`);
  const userName = `${owner.userName} (API token ci)`;
  expect(items).toMatchObject([
    { userName, outcome: 'refused', details: { code: 'IDEMPOTENCY-KEY-REUSED' } },
    { userName, outcome: 'begun' },
  ]);
});

test('freezes and approvals apply to tokens, and a rejected request does not consume the idempotency key', async () => {
  const { secret } = await newToken();
  const second = await newToken('operator', null, 'b');
  const runId = await failedRun();
  const resume = (body = {}) => call(secret, `POST /runs/${runId}/resume`, body, 'key-1');
  const open = { approval: false, lockDirect: true, timeZone: 'UTC', windows: [], exceptions: [] };
  const windows = [{ days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '00:00' }];
  await db().changePolicy.create({ data: { clusterId, rules: { ...open, windows } } });
  expect(await resume()).toMatchObject({ status: 409, error: { code: 'CHANGE-FROZEN' } });
  expect((await resume({ overrideReason: 'urgent' })).status).toBe(403);

  await db().changePolicy.update({ where: { clusterId }, data: { rules: { ...open, approval: true } } });
  const [{ requestId }, retry] = await Promise.all([resume(), resume()]);
  expect(retry).toMatchObject({ state: 'waiting', requestId });
  const { items } = await call(secret, `GET /requests?clusterId=${clusterId}`);
  expect(items).toMatchObject([{ id: requestId, state: 'pending' }]);
  const approve = `POST /clusters/${clusterId}/requests/${requestId}/approve`;
  expect(await call(second.secret, approve)).toMatchObject({
    status: 403,
    error: { code: 'CHANGE-SELF-APPROVAL' },
  });
  expect(await attempts(runId)).toBe(1);
  owner = await newUser('operator');
  expect(await call((await newToken()).secret, approve)).toMatchObject({ state: 'started', runId });
  expect((await ended(runId)).attempt).toBe(2);
});

test('restore points are listed with their sizes, and pinned only through their own cluster', async () => {
  const { secret } = await newToken();
  const tables = [{ name: 'trades', partitions: 2, rows: 5e9, bytes: 7e11 }];
  const point = { id: 'point-1', hostId: 'h', nodeAlias: 'dn1', path: '/backups', serverVersion: '3.00.2' };
  const contents = { databases: [{ path: 'dfs://a', tables }], hasSettings: false, manifestSha256: '' };
  const taken = { sizeBytes: 7e11, newBytes: 0, takenAt: new Date(), createdBy: 'anna' };
  await db().restorePoint.create({ data: { clusterId, ...point, ...contents, ...taken } });
  const pin = (id: string) =>
    call(secret, `POST /clusters/${id}/restore-points/point-1/pin`, { pinned: true });
  expect((await pin(await newCluster())).status).toBe(404);
  expect(await pin(clusterId)).toMatchObject({ pinned: true, sizeBytes: 7e11 });
  const { items } = await call(secret, `GET /clusters/${clusterId}/restore-points`);
  expect(items).toMatchObject([{ id: 'point-1', databases: [{ tables: [{ rows: 5e9 }] }] }]);
});

test('a token limited to one cluster cannot see the off-site copies of other clusters', async () => {
  const target = { id: 'vault', name: 'vault', location: {} };
  const { id: targetId } = await db().offsiteTarget.create({ data: target });
  const copy = { targetId, policyId: 'p', policyName: 'daily', sourceName: 'a', serverVersion: '3.00.2' };
  const contents = {
    databases: [],
    hasSettings: false,
    manifestSha256: '',
    sizeBytes: 7e11,
    takenAt: new Date(),
  };
  for (const id of [clusterId, 'lost'])
    await db().offsiteCopy.create({ data: { ...copy, ...contents, pointId: id, sourceClusterId: id } });
  const all = await newToken('viewer', null, 'a');
  const limited = await newToken('viewer', [clusterId], 'b');
  expect((await call(all.secret, 'GET /offsite-copies')).items).toHaveLength(2);
  const { items } = await call(limited.secret, 'GET /offsite-copies');
  expect(items).toMatchObject([{ sourceClusterId: clusterId, sizeBytes: 7e11 }]);
});
