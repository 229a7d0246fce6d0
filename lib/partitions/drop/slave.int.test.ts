// @needs hosts=1

import { expect, test } from 'vitest';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { askNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { addresses } from '@/lib/testing/sandbox';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { dropPartitions } from './operation';

withWorld();

test('a replication slave refuses a drop', async () => {
  buildPackage('3.00.2');
  const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] as string }], { computeNodesPerHost: 0 });
  spec.nodeSettings.push({ name: 'clusterReplicationMode', value: 'slave' });
  const clusterId = await deployCluster('main', '/opt/dolphindb', spec, packageOf('3.00.2'));
  const [node] = dataHoldersOf(await resolveCluster(clusterId));
  const create = `t = table(2024.01.01..2024.01.03 as day)
database("dfs://market", VALUE, 2024.01.01..2024.01.03).createPartitionedTable(t, "ticks", "day").append!(t)`;
  await askNode(node?.address, node?.port ?? 0, create);
  const input = { clusterId, database: 'dfs://market', before: '2024-01-02' };
  await expect(beginAccepting(dropPartitions, input, admin)).rejects.toMatchObject({ code: 'DROP-ON-SLAVE' });
});
