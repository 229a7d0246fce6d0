// @needs hosts=0

import { expect, test } from 'vitest';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { db } from '@/lib/platform/db/client';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { changeRoots, destroyedRecord, noteDeleting, recordDestroy, strandedRecord } from './record';
import { remainsOf } from './remains';

withDatabase();

type Apply = Parameters<typeof recordDestroy.apply>;

async function destroyedOn(address: string) {
  const spec = standaloneSpec({ name: address, address });
  const {
    clusterId,
    hostIds: [hostId = ''],
  } = await storeCluster(spec, { name: address, deployedAt: new Date() });
  const record = (args: Apply[1]) => recordDestroy.apply({ clusterId } as Apply[0], args);
  await record({ change: 'begin' });
  await changeRoots(clusterId, { hostId, address }, () => ['/a', '/b']);
  await record({ change: 'release' });
  return { clusterId, hostId, address, record };
}

test('a cluster comes back only to the node addresses that it had', async () => {
  const { clusterId, hostId: id, address, record } = await destroyedOn('127.0.9.1');
  await db().host.update({ where: { id }, data: { address: '127.0.9.9' } });
  await expect(record({ change: 'reclaim' })).rejects.toMatchObject({ code: 'DESTROY-ADDRESS-CHANGED' });
  await db().host.update({ where: { id }, data: { nodeAddress: address } });
  await record({ change: 'reclaim' });
  expect(await destroyedRecord(clusterId)).toMatchObject({ state: 'partial' });
});

test('directories that were not put back stay on record, also through the next destruction', async () => {
  const { clusterId, hostId, address, record } = await destroyedOn('127.0.9.2');
  const roots = [{ hostId, address, root: '/b' }];
  await record({ change: 'reclaim' });
  await record({ change: 'revive', roots });
  expect(await strandedRecord(clusterId)).toMatchObject({ roots });
  await record({ change: 'begin' });
  expect(await destroyedRecord(clusterId)).toMatchObject({ roots });
  await record({ change: 'revive', roots: [] });
  expect([await strandedRecord(clusterId), await destroyedRecord(clusterId)]).toEqual([undefined, undefined]);
});

test('the way back ends only when files are deleted, and the change policy stays', async () => {
  const { clusterId, record } = await destroyedOn('127.0.9.3');
  await db().changePolicy.create({ data: { clusterId, rules: {} } });
  await record({ change: 'close' });
  expect(await remainsOf(clusterId)).toMatchObject({ state: 'aside', mayRevert: true, mayRemove: true });
  await noteDeleting(clusterId);
  await record({ change: 'close' });
  expect(await remainsOf(clusterId)).toMatchObject({ state: 'deleted', mayRevert: false });
  expect(await db().changePolicy.count({ where: { clusterId } })).toBe(1);
});
