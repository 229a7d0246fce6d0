// @needs hosts=0

import { afterEach, expect, test, vi } from 'vitest';
import { versionOf } from '@/lib/core/changes/versions';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { db } from '@/lib/platform/db/client';
import { cluster, get, post, target, withApi } from '@/lib/testing/api-calls';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { asUser, currentValue } from '@/lib/testing/saves';
import { requireDeployed } from './existing-cluster';
import { apiRoutes } from './requests';

withApi();
afterEach(() => vi.restoreAllMocks());

const routeOf = (id) => apiRoutes.find((route) => route.id === id);
/** Calls a handler with ids whose objects were deleted after their names were looked up. */
const handled = (id, fields, http?) => outcome(asUser('ann', id, fields, http));

test('an unknown alert rule is not found', async () => {
  expect(await post('/alert-rules/unknown')).toMatchObject({ status: 404, error: { code: 'NOT-FOUND' } });
});

test('a package that has been deleted is not found', async () => {
  expect(await handled('getPackage', { packageId: 'gone' })).toBe('NOT-FOUND');
});

test('a cluster that has been deleted takes no plugin file', async () => {
  const request = new Request('http://deck/', { method: 'POST', body: 'x = 1' });
  const given = { clusterId: 'gone', name: 'start.dos' };
  expect(await handled('uploadPluginFile', given, request)).toBe('NOT-FOUND');
  expect(request.bodyUsed).toBe(false);
});

test('backups are not copied to a host that has been deleted', async () => {
  const { clusterId } = target;
  const given = { clusterId, copyTo: { hostId: 'gone', dir: '/data/backups' } };
  const version = versionOf(await currentValue('ann', 'updateBackupSchedule', given));
  expect(await handled('updateBackupSchedule', { ...given, version })).toBe('NOT-FOUND');
  expect((await backupSettings(clusterId)).copyTo).toBeUndefined();
});

test('only a deployed cluster has a status', async () => {
  const id = await newCluster();
  expect(await outcome(requireDeployed('gone'))).toBe('NOT-FOUND');
  expect(await outcome(requireDeployed(id))).toBe('STATUS-DRAFT');
  await db().cluster.update({ where: { id }, data: { deployedAt: new Date() } });
  expect(await outcome(requireDeployed(id))).toBe('done');
});

test('a response that does not match its schema is a server error, and is not sent', async () => {
  const route = apiRoutes.find(({ method, path }) => method === 'GET' && path === '/alert-rules');
  vi.spyOn(route, route.forApi ? 'forApi' : 'run').mockResolvedValue({ secret: 'planted-secret' });
  const response = await get('/alert-rules');
  expect(response).toMatchObject({ status: 500, error: { code: expect.stringMatching(/^UNEXPECTED/) } });
  expect(JSON.stringify(response)).not.toContain('planted-secret');
});

test.each([
  ['alert', () => post('/alerts/unknown/acknowledge')],
  ['incident', () => post('/incidents/unknown/acknowledge')],
  ['health report', () => get(`${cluster}/health/reports/unknown`)],
])('an unknown %s gets the same answer as a hidden one', async (_, ask) => {
  const response = await ask();
  expect(response).toMatchObject({ status: 404, error: { code: 'NOT-FOUND' } });
  expect(JSON.stringify(response)).toContain('or you do not have access to it');
});

test('an unknown name that cannot be an id never reaches the handler', async () => {
  const handle = vi.spyOn(routeOf('getStatus'), 'run');
  expect(await get('/clusters/..%2Fother/status')).toMatchObject({ status: 404 });
  expect(handle).not.toHaveBeenCalled();
});

test('a request for a fresh status says that a cluster is a draft or destroyed', async () => {
  const id = await newCluster();
  const refusal = (word: string) => ({
    error: { code: 'STATUS-DRAFT', text: { en: expect.stringContaining(word) } },
  });
  expect(await get(`/clusters/${id}/status?fresh=true`)).toMatchObject(refusal('draft'));
  await db().cluster.update({ where: { id }, data: { progress: { destroyed: { state: 'aside' } } } });
  expect(await get(`/clusters/${id}/status?fresh=true`)).toMatchObject(refusal('destroyed'));
  await db().cluster.delete({ where: { id } });
});

test('a cluster that has not been polled yet asks the client to try again', async () => {
  const id = await newCluster();
  await db().cluster.update({ where: { id }, data: { deployedAt: new Date() } });
  expect(await get(`/clusters/${id}/status`)).toMatchObject({
    status: 503,
    error: { code: 'STATUS-UNKNOWN' },
  });
});

test.each([
  ['start.dos', 'x = 1', 'done', 1],
  ['empty.dos', '', 'INVALID', 0],
  ['start.sh', 'x = 2', 'INVALID', 0],
])('the upload of the plugin file %s with the text %j ends as %s', async (name, body, code, stored) => {
  const request = new Request('http://deck/', { method: 'POST', body });
  const given = { clusterId: target.clusterId, name };
  expect(await handled('uploadPluginFile', given, request)).toBe(code);
  expect(await db().pluginFile.count({ where: { fileName: name } })).toBe(stored);
});
