// @needs hosts=0

import { randomUUID } from 'node:crypto';
import { mkdirSync, symlinkSync } from 'node:fs';
import { afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { allowRetry } from '@/lib/core/access/login-guard';
import { AppError } from '@/lib/core/errors/errors';
import { tokenOf } from '@/lib/core/findings/consent';
import { sha256 } from '@/lib/core/hashes/sha256';
import * as connections from '@/lib/inventory/hosts/check-hosts';
import * as routes from '@/lib/inventory/hosts/node-route';
import { db } from '@/lib/platform/db/client';
import * as calls from '@/lib/protocols/dolphindb/nodes';
import * as runs from '@/lib/runs/create';
import { localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { severalServers } from '@/lib/testing/seen-hosts';
import { dirForTest } from '@/lib/testing/temp-dir';
import { applyRepair } from './apply-repair';
import { clustersIn } from './clusters';
import { confirmStandalone } from './confirm-standalone';
import * as discovery from './discover';
import * as files from './package-and-licence';
import { guardPassword } from './password-guard';
import * as queries from './query-cluster';
import { reviewTakeOver, takeOver } from './take-over';

withDatabase();
beforeAll(async () => {
  const { id: credentialId } = await db().credential.create({
    data: { name: 'root', username: 'root', kind: 'key' },
  });
  for (const { id, name, address } of severalServers())
    await db().host.create({ data: { id, name, address, credentialId } });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
});

const dir = '/DolphinDB';
const other = { id: 'other', name: 'other', deployedAt: new Date(0) };
const addOther = (more = {}) =>
  db().cluster.create({ data: { ...other, spec: {}, createdBy: 'anna', ...more } });

function scanned() {
  const hosts = severalServers();
  const seen = { hosts, clusters: clustersIn(hosts), silent: [], others: [], named: {}, known: [] };
  vi.spyOn(discovery, 'discoverClusters').mockResolvedValue(seen);
  vi.spyOn(queries, 'askFound').mockResolvedValue({
    versions: new Map([['master', '3.00.2']]),
    errors: new Map(),
  });
  vi.spyOn(files, 'readLicence').mockResolvedValue({ findings: [] });
  vi.spyOn(files, 'packageOf').mockResolvedValue(null);
  const createRun = vi.spyOn(runs, 'createRun').mockResolvedValue('r1');
  const account = { user: 'admin', password: 'Own-secret-1' };
  const input = { hostIds: ['h1', 'h2', 'h3'], found: seen.clusters[0].id, name: 'prod', ...account };
  return { seen, input, createRun };
}

const markAsForeign = ({ hosts }) =>
  Object.assign(hosts[1].files, {
    [`${dir}/.deck.json`]: JSON.stringify({ cluster: { id: 'x', name: 'x' } }),
  });

test.each([
  ['is free', 'done', () => {}],
  ['has stopped since the scan', 'TAKE-GONE', ({ clusters }) => clusters.pop()],
  [
    'is already in Deck',
    'TAKE-HERE',
    ({ known }) => known.push({ ...other, installations: [{ hostId: 'h2', dir }] }),
  ],
  [
    'someone else took over after the scan',
    'TAKE-HERE',
    () => addOther({ installations: { create: { hostId: 'h2', number: 1, dir } } }),
  ],
  ['would get another cluster’s name', 'CLUSTER-NAME', () => addOther({ name: 'prod' })],
  ['has a blocking finding', 'TAKE-CLOSED', ({ hosts }) => hosts[1].closed.push(dir)],
  ['another Deck has managed, without consent,', 'TAKE-DECK', markAsForeign],
])('the take-over of a cluster that %s ends with %s', async (_, code, stage) => {
  const { seen, input, createRun } = scanned();
  await stage(seen);
  expect(await outcome(takeOver({ ...input, accepted: [] }, anna))).toBe(code);
  expect(await db().cluster.count({ where: { id: { not: other.id } } })).toBe(Number(code === 'done'));
  expect(createRun).toHaveBeenCalledTimes(Number(code === 'done'));
});

test('a cluster that another Deck has managed is taken over with consent', async () => {
  const { seen, input } = scanned();
  markAsForeign(seen);
  const accepted = (await reviewTakeOver(input)).findings.map(tokenOf);
  expect(await takeOver({ ...input, accepted }, anna)).toBe('r1');
});

test.each([
  [['h1'], 'done'],
  [['h1', 'removed'], 'NOT-FOUND'],
])('a scan of the hosts %j ends with %s', async (ids, code) => {
  vi.spyOn(connections, 'withHost').mockRejectedValue(
    new AppError('SSH-LOST', { en: 'Lost.', zh: '断开。' }),
  );
  expect(await outcome(discovery.discoverClusters(ids))).toBe(code);
});

test.each([
  ['direct', 'done'],
  [undefined, 'TAKE-UNREACHABLE'],
])('if the working route is %s, a repair of the route ends with %s', async (route, code) => {
  vi.spyOn(routes, 'workingRoute').mockResolvedValue(route);
  expect(await outcome(applyRepair({ kind: 'route', hosts: [{ id: 'h1', ports: [8960] }] }, anna))).toBe(
    code,
  );
});

async function rejectedOnce() {
  const input = { found: randomUUID(), user: 'admin', password: 'wrong' };
  onTestFinished(() => allowRetry(`take-over ${sha256(input.found)}`));
  const signIn = () => Promise.reject(new AppError('DDB-AUTH', { en: 'Rejected.', zh: '被拒绝。' }));
  return { input, code: await outcome(guardPassword(input, signIn)) };
}

test('a rejected password fails the request', async () => {
  expect((await rejectedOnce()).code).toBe('TAKE-PASSWORD');
});

test.each([
  [{}, 'TAKE-PASSWORD'],
  [{ password: 'right' }, 'done'],
  [{ retryLogin: true }, 'done'],
])('after a rejected password, the same request with %j ends with %s', async (change, code) => {
  const { input } = await rejectedOnce();
  const signIn = vi.fn();
  expect(await outcome(guardPassword({ ...input, ...change }, signIn))).toBe(code);
  expect(signIn).toHaveBeenCalledTimes(Number(code === 'done'));
});

test.each([
  [true, 'home', 'done'],
  [true, 'link', 'done'],
  [true, 'elsewhere', 'TAKE-IDENTITY'],
  [false, 'home', 'TAKE-IDENTITY'],
])('a server that reports standalone: %s and the home ./%s ends with %s', async (isSingle, value, code) => {
  const work = dirForTest('deck-standalone-');
  for (const name of ['home', 'elsewhere']) mkdirSync(`${work}/${name}`);
  symlinkSync('home', `${work}/link`);
  vi.spyOn(calls, 'isSingleMode').mockResolvedValue(isSingle);
  vi.spyOn(connections, 'withHost').mockImplementation((_, use) => use(localHost()));
  const session = { call: async () => ({ form: 'scalar', value }) };
  const member = {
    host: { id: 'h1' },
    at: { work },
    started: { home: `${work}/home` },
    site: { alias: 's' },
  };
  expect(await outcome(confirmStandalone(session, member, 1000))).toBe(code);
});
