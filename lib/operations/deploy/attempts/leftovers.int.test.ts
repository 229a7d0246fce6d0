// @needs hosts=0

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { claim } from '@/lib/cluster/installations/claim';
import { firstAccount } from '@/lib/cluster/records/console-account';
import { AppError } from '@/lib/core/errors/errors';
import * as connections from '@/lib/inventory/hosts/check-hosts';
import * as surveys from '@/lib/operations/destroy/survey';
import * as units from '@/lib/operations/destroy/units';
import { db } from '@/lib/platform/db/client';
import { atOnce } from '@/lib/testing/at-once';
import { homeOf, put } from '@/lib/testing/local-cluster';
import { localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { checkAttempt } from './clear';
import { exposureOf } from './exposure';
import { requireNodesStopped } from './public-password';
import { attemptsOf, sitesOfAttempts } from './record';
import { inspectAttempts } from './review';

withDatabase();
beforeEach(async () => {
  const credential = { create: { name: 'root', username: 'root', kind: 'key' } };
  if ((await db().host.count()) === 0)
    await db().host.create({ data: { id: 'h1', name: 'h1', address: '127.0.0.1', credential } });
});
afterEach(() => void vi.restoreAllMocks());

/** Stores a failed deployment of one host, and leaves its files in a temporary directory. */
async function failedAttempt({ hasStarted = true, hasTable = false }) {
  const clusterId = await newCluster();
  await db().cluster.update({ where: { id: clusterId }, data: firstAccount(clusterId) });
  const dir = `${dirForTest('deck-attempt-')}/ddb`;
  const [node, worker] = [nodeArgs('a1', 'agent'), nodeArgs('d1')].map((each) => ({ ...each, dir }));
  await claim(atOnce(clusterId), dir, { clusterId, clusterName: 'demo' });
  if (hasTable) put(`${homeOf(worker)}/storage/CHUNKS/prices/1/t/price.col`, 'rows');
  const steps = Object.entries({
    'check-host': { nodes: [node, worker] },
    'upload-package': {},
    ...(hasStarted && { 'start-agent': { node } }),
  }).map(([action, args]) => ({ key: action, action, args, hostId: 'h1', host: node.address }));
  const create = steps.map(({ key }, position) => ({ key, position, stageKey: 'stage-1', attempt: 1 }));
  const run = { kind: 'deploy', status: 'failed', plan: planOf({ steps }), requestedBy: 'anna' };
  await db().run.create({ data: { ...run, clusterId, steps: { create } } });
  return { clusterId, dir, attempts: await attemptsOf(clusterId) };
}

test.each([
  ['no tables', 'done', false, []],
  ['a table that the review showed', 'done', true, ['dfs://prices']],
  ['a table that was created after the review', 'DEPLOY-NEW-TABLES', true, []],
])('the last check of an attempt with %s ends with %s', async (_, code, hasTable, tables) => {
  const { clusterId, attempts } = await failedAttempt({ hasTable });
  const [{ sites }] = sitesOfAttempts(attempts.current);
  expect(await outcome(checkAttempt.apply(atOnce(clusterId), { sites, tables }))).toBe(code);
});

test.each([
  ['never started', 'done', { hasStarted: false }],
  ['started and stopped', 'done', { isStopped: true }],
  ['started and not stopped', 'DEPLOY-NODES-OPEN', {}],
])('with the default password, requiring stopped nodes that were %s ends with %s', async (_, code, state) => {
  const { clusterId } = await failedAttempt(state);
  if (state.isStopped) await (await exposureOf(clusterId)).note(Date.now());
  expect(await outcome(requireNodesStopped(clusterId))).toBe(code);
});

test.each([
  ['only installed files', { hasStarted: false }, []],
  ['started nodes', {}, ['DEPLOY-AFRESH']],
  ['holds a table', { hasTable: true }, ['DEPLOY-AFRESH', 'DEPLOY-HAS-TABLES']],
  ['only installed files on a lost host', { hasStarted: false, isLost: true }, []],
  ['started nodes on a lost host', { isLost: true }, ['DEPLOY-HOST-LEFT']],
])('the review asks for the consent that is due for an attempt that %s', async (_, state, rules) => {
  const { clusterId, dir, attempts } = await failedAttempt(state);
  vi.spyOn(connections, 'withHost').mockImplementation(async (_id, work) => {
    if (state.isLost) throw new AppError('SSH-UNREACHABLE', { en: 'No route.', zh: '无路由。' });
    return work(localHost());
  });
  vi.spyOn(surveys, 'survey').mockResolvedValue({ items: [{ path: `${dir}/.deck`, root: dir }] });
  vi.spyOn(units, 'unitsOf').mockResolvedValue([]);
  const { findings } = await inspectAttempts({ id: clusterId, hosts: [] }, attempts);
  expect(findings.filter(({ accept }) => accept)).toMatchObject(
    rules.map((rule) => ({ rule, accept: 'read' })),
  );
});
