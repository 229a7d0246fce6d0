import { afterEach, expect, test, vi } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import * as history from '@/lib/cluster/revisions/store';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import * as findSteps from '@/lib/runs/find-steps';
import { hosts } from '@/lib/testing/hosts';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { planRevert } from './unfinished-change';

withDatabase();
afterEach(() => vi.restoreAllMocks());

test('only the latest change of nodes is reverted, and only until the configuration changes', async () => {
  const { clusterId } = await storeCluster(defaultHaSpec(hosts(3)));
  const plan = planOf({ steps: [{ key: 'record' }] });
  const run = { id: 'r2', clusterId, kind: 'setup', status: 'succeeded', plan, requestedBy: 'anna' };
  await db().run.create({ data: run });
  const args = { wish: { hosts: [], add: [], remove: [], ha: true }, hosts: [] };
  vi.spyOn(findSteps, 'stepsOf').mockReturnValue([{ key: 'record', args }]);
  const newest = vi.spyOn(history, 'newestApplied').mockResolvedValue({ runId: 'r2' });
  const revert = async (origin: string) => outcome(planRevert(await resolveCluster(clusterId), origin));
  expect([await revert('r2'), await revert('r1')]).toEqual(['done', 'SETUP-NOT-HALF']);
  newest.mockResolvedValue({ runId: 'r3' });
  expect(await revert('r2')).toBe('SETUP-NOT-HALF');
});
