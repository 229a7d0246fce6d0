// @needs hosts=0
import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { db } from '@/lib/platform/db/client';
import { storeCluster } from '@/lib/testing/rows';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { gatherDestroyFacts } from './facts';
import { noteDeleting, recordDestroy } from './record';
import { revertDestroy } from './revert';

withDatabase();

const blockers = ({ findings }) => findings.filter(forbids).map(({ rule }) => rule);

test('a cluster that Deck took over cannot be destroyed', async () => {
  const clusterId = await newCluster();
  const data = { clusterId, kind: 'take-over', status: 'succeeded', plan: {}, requestedBy: 'anna' };
  await db().run.create({ data });
  expect(blockers(await gatherDestroyFacts({ id: clusterId }, { clusterId }))).toEqual(['DESTROY-NOT-OWN']);
});

test('a cluster that was not destroyed cannot be brought back', async () => {
  const clusterId = await newCluster();
  const facts = await revertDestroy.gatherFacts({ id: clusterId, hosts: [] }, { clusterId });
  expect(blockers(facts)).toEqual(['DESTROY-STATE']);
});

test('a cluster cannot be brought back once the deletion of its files has begun', async () => {
  const spec = standaloneSpec({ name: 'P1', address: '127.0.0.1' });
  const { clusterId } = await storeCluster(spec, { deployedAt: new Date() });
  for (const change of ['begin', 'release']) await recordDestroy.apply({ clusterId }, { change });
  await noteDeleting(clusterId);
  const facts = await revertDestroy.gatherFacts({ id: clusterId, hosts: [] }, { clusterId });
  expect(blockers(facts)).toEqual(['DESTROY-FINAL']);
});
