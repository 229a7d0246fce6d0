// @needs hosts=0
import { beforeAll, expect, test, vi } from 'vitest';
import { tokenOf } from '@/lib/core/findings/consent';
import { finding } from '@/lib/core/findings/make-finding';
import { publicError } from '@/lib/core/http/http';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { deploy } from '@/lib/operations/deploy/operation';
import { updateDraft } from '@/lib/operations/deploy/update-draft';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { begin, dryRun, planOf } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { preflightPlan } from '@/lib/runs/preflight';
import { registerAction } from '@/lib/runs/registry';
import { json } from '@/lib/runs/store';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { allActions } from './actions';

// The hosts of this cluster do not exist.
vi.mock('@/lib/cluster/observe/fresh', () => import('@/lib/testing/unobserved'));
vi.mock('@/lib/runs/preflight', () => ({ preflightPlan: vi.fn(async () => []), preflight: async () => [] }));

let clusterId: string;

withDatabase();
beforeAll(async () => {
  for (const action of allActions) registerAction(action);
  const addresses = ['127.0.0.1', '127.0.0.2', '127.0.0.3'];
  ({ clusterId } = await storeCluster(
    defaultHaSpec(addresses.map((address) => ({ name: address, address }))),
  ));
});

test('the server rejects stopping or restarting the whole cluster unless the cluster name is typed', async () => {
  const accepted = [tokenOf({ rule: 'OPERATE-CONFIRM' })];
  for (const verb of ['stop', 'restart'] as const)
    for (const word of [undefined, '', 'Demo'])
      await expect(begin(operate(verb), { clusterId }, { accepted, word }, anna)).rejects.toMatchObject({
        code: 'OPERATE-CONFIRM',
      });
  expect(await db().run.count()).toBe(0);
});

test('a dry run rejects a plan that the checks of the whole plan would keep from starting', async () => {
  vi.mocked(preflightPlan).mockResolvedValueOnce([
    finding.error('PREFLIGHT-SPACE', { en: 'Full.', zh: '已满。' }),
  ]);
  expect(await outcome(dryRun(operate('restart'), { clusterId }))).toBe('PREFLIGHT-SPACE');
});

test('removing a cluster from Deck requires typing its name', async () => {
  for (const typed of [undefined, 'Demo'])
    expect(await outcome(deleteCluster({ id: clusterId, typed }, anna))).toBe('CLUSTER-CONFIRM');
  await deleteCluster({ id: clusterId, typed: 'demo' }, anna);
  expect(await db().cluster.count()).toBe(0);
});

test('an invalid draft spec, a missing package and a missing draft each fail with a specific error code', async () => {
  const { id: packageId } = await db().package.create({
    data: {
      fileName: 'x.zip',
      version: '2.00.11.2',
      source: 'download',
      url: 'http://127.0.0.1:9/x.zip',
      createdBy: 'anna',
    },
  });
  const spec = {
    ...defaultHaSpec([{ name: 'P1', address: '127.0.0.1' }]),
    agentSettings: { lanCluster: 'a\nb' },
  };
  const data = { name: 'broken', spec: json(spec), packageId, createdBy: 'anna' };
  const { id, revision } = await db().cluster.create({ data });
  const codeOf = (work: Promise<unknown>) =>
    work.then(
      () => 'done',
      (error) => publicError(error).code,
    );
  expect(await codeOf(planOf(deploy, { clusterId: id, until: 'download' }))).toBe('SPEC-INVALID');
  expect(await codeOf(updateDraft({ id, revision, packageId: 'gone' }, anna))).toBe('REFERENCE');
  expect(await codeOf(updateDraft({ id: 'gone', revision }, anna))).toBe('NOT-FOUND');
});
