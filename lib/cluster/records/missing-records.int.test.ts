// @needs hosts=0
import { expect, test } from 'vitest';
import { sharedReport } from '@/lib/cluster/compatibility/download';
import { recordedLayout } from '@/lib/cluster/observe/recorded';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { consoleAccount } from './console-account';
import { resolveCluster } from './resolve-cluster';
import { resolveNodes } from './resolve-nodes';

withDatabase();

test.each([
  ['installations', resolveCluster],
  ['nodes', resolveNodes],
  ['recorded layout', recordedLayout],
])('an unknown cluster has no %s', async (_, read) => {
  expect(await outcome(read('unknown'))).toBe('NOT-FOUND');
});

test('a cluster with an invalid spec is not resolved', async () => {
  const id = await newCluster();
  await db().cluster.update({ where: { id }, data: { deployedAt: new Date() } });
  await expect(resolveCluster(id)).rejects.toMatchObject({ name: 'ZodError' });
});

test('a cluster without a stored password has no account', async () => {
  expect(await outcome(consoleAccount(await newCluster(), []))).toBe('CLUSTER-NO-ACCOUNT');
});

test('a cluster that was never checked has no compatibility report', async () => {
  expect(await outcome(sharedReport(await newCluster()))).toBe('NOT-FOUND');
});
