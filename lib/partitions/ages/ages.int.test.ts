// @needs hosts=2
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { datedDatabase } from '@/lib/cluster/time-partitions/read';
import { statusHub } from '@/lib/monitoring/status/hub';
import { type WatchedCluster, watchedClusters } from '@/lib/monitoring/status/inventory';
import { ClusterPoller } from '@/lib/monitoring/status/poller';
import { db } from '@/lib/platform/db/client';
import { consoleAccount, sandboxSpec } from '@/lib/testing/sandbox';
import { deployCluster, withWorld } from '@/lib/testing/world';
import { bytesIn, totalOf } from './bars';
import { databaseAges, timeDatabases } from './read';

const patience = { timeout: 60_000, interval: 200 };
let clusterId: string;
let poller: ClusterPoller;

const DATABASES = `
days = take([2024.01.15, 2024.02.29, 2024.03.01], 600)
t = table(days as day, take([1, 2], 600) as id)
db = database("dfs://a", COMPO, [database("", HASH, [INT, 2]), database("", VALUE, 1990.01.01..2030.12.31)])
db.createPartitionedTable(t, "ticks", \`id\`day).append!(t)
db.createTable(t, "names").append!(t)
setRetentionPolicy(db, 720, 1)
t = table([2020.05.01] as day)
database("dfs://a/b", RANGE, [2020.01.01, 2020.07.01]).createPartitionedTable(t, "ticks", \`day).append!(t)
t = table([20240115] as day)
database("dfs://numbers", VALUE, [20240115]).createPartitionedTable(t, "n", \`day).append!(t)
hours = datehour([2024.01.31T23:00:00, 2024.02.01T00:00:00])
t = table(hours as hour)
database("dfs://hourly", VALUE, hours).createPartitionedTable(t, "h", \`hour).append!(t)`;

const healthOf = (alias: string) => poller.status?.nodes.find((node) => node.alias === alias)?.health;

withWorld();
beforeAll(async () => {
  clusterId = await deployCluster('ages', '/opt/dolphindb', sandboxSpec({ controllers: 1, dataNodes: 2 }));
  await db().cluster.update({ where: { id: clusterId }, data: { deployedAt: new Date() } });
  const [inventory] = await watchedClusters();
  const quiet = { intervalMs: () => 300, changed: () => {}, confirmed: () => {} };
  poller = new ClusterPoller(inventory as WatchedCluster, quiet);
  statusHub().pollers.set(clusterId, poller);
  await vi.waitUntil(() => poller.status?.nodes.every(({ health }) => health === 'running'), patience);
  const node = poller.inventory.nodeArgs.get('datanode1') as NodeArgs;
  await onNode(node, await consoleAccount(), 60_000, (session) => session.run(DATABASES));
});
afterAll(() => {
  poller.stop();
  statusHub().pollers.clear();
});

test('only databases with a time partition are listed, the largest first, with the end of a long scheme', async () => {
  const { databases, unread, missed } = await timeDatabases(clusterId);
  expect([...unread, ...missed]).toEqual([]);
  expect(databases.map(({ database }) => database).sort()).toEqual(['dfs://a', 'dfs://a/b', 'dfs://hourly']);
  expect(databases[0]).toMatchObject({
    database: 'dfs://a',
    until: '2030-12-31',
    retention: { hours: 720, dimension: 1 },
  });
});

test.each([
  ['dfs://a', ['2024-01 200', '2024-02 200', '2024-03 200']],
  ['dfs://a/b', ['2020-06 1']],
  ['dfs://hourly', ['2024-01 1', '2024-02 1']],
])('%s has its own rows in their months', async (database, expected) => {
  const { months, doubt, undated } = await databaseAges(clusterId, database);
  expect(doubt).toBeUndefined();
  expect(undated.partitions).toBe(0);
  expect(months.map(({ month, rows }) => `${month} ${rows}`)).toEqual(expected);
});

test('a database that does not exist is an error', async () => {
  await expect(databaseAges(clusterId, 'dfs://%')).rejects.toMatchObject({ code: 'DATA-NO-DATABASE' });
});

test('a node that is down is named, and only its replicas are missing', async () => {
  const before = await databaseAges(clusterId, 'dfs://a');
  expect(before.overdue).toMatchObject({ before: '2024-03-02', overlooked: { rows: 600 } });
  await onClusterLeader(clusterId, (session) => session.run('stopDataNode(["datanode1"])'));
  await vi.waitUntil(() => healthOf('datanode1') === 'stopped', patience);
  const after = await databaseAges(clusterId, 'dfs://a');
  expect(after.missed).toMatchObject([{ node: 'datanode1' }]);
  expect(totalOf(after.months).rows).toBe(600);
  expect(bytesIn(totalOf(after.months))).toBe(bytesIn(totalOf(before.months)) / 2);
  expect((await timeDatabases(clusterId)).missed).toMatchObject([{ node: 'datanode1' }]);
  const read = await datedDatabase(await resolveCluster(clusterId), 'dfs://a');
  expect(read).toMatchObject({
    missed: [{ node: 'datanode1' }],
    tables: ['ticks'],
    dimensionTables: ['names'],
    replicationFactor: 2,
  });
});
