import { expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { deployInput } from '@/lib/testing/sandbox';
import { fault } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { gatherOperateFacts } from './facts';
import { operate } from './operation';

withWorld();

test('a lost host does not keep the others from starting, as long as they can elect a leader', async () => {
  const spec = defaultHaSpec(deployInput().cluster.spec.hosts, { computeNodesPerHost: 0 });
  const clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
  const run = async (verb) => ended(await beginAccepting(operate(verb), { clusterId }, admin));
  await untilAnswering();
  await createTable('dfs://kept');
  const rows = await rowsIn('dfs://kept');
  expect(await run('stop')).toMatchObject({ status: 'succeeded' });
  try {
    await fault(2, 'poweroff');
    const { status, error } = await run('start');
    expect(status, JSON.stringify(error)).toBe('succeeded');
    expect(await rowsIn('dfs://kept')).toBe(rows);
    await fault(1, 'poweroff');
    expect(await gatherOperateFacts('start', await resolveCluster(clusterId), undefined)).not.toHaveProperty(
      'lost',
    );
    await fault(1, 'start');
  } finally {
    await fault(2, 'start');
  }
});
