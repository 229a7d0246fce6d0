// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import * as partitions from '@/lib/cluster/time-partitions/read';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as status from '@/lib/monitoring/status/working-nodes';
import { hosts } from '@/lib/testing/hosts';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { databaseAges } from './read';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

test('the ages of a database are not read while no data node runs', async () => {
  const { clusterId } = await storeCluster(defaultHaSpec(hosts(3)));
  vi.spyOn(status, 'workingNodes').mockResolvedValue([{ alias: 'controller1' }]);
  const read = vi.spyOn(partitions, 'datedDatabase').mockRejectedValue(new Error('the cluster was asked'));
  expect(await outcome(databaseAges(clusterId, 'dfs://a'))).toBe('DATA-NO-NODE');
  expect(read).not.toHaveBeenCalled();
});
