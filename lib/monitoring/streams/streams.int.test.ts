import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { AlertKind } from '@/lib/alerts/checks/list';
import { failedJobsOf, sampleFailedJobs } from '@/lib/alerts/observe/failed-jobs';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type Access, fullAccess } from '@/lib/core/access/access';
import { thinHistory } from '@/lib/monitoring/status/history-retention';
import { statusHub } from '@/lib/monitoring/status/hub';
import { type WatchedCluster, watchedClusters } from '@/lib/monitoring/status/inventory';
import { ClusterPoller } from '@/lib/monitoring/status/poller';
import { db } from '@/lib/platform/db/client';
import { reports, scene, status } from '@/lib/testing/alerts/observations';
import { consoleAccount, everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { admin, deployCluster, withWorld } from '@/lib/testing/world';
import { activityOf } from '@/lib/workspace/jobs/activity';
import { pollStreams, release, sweepNodes } from './collect';
import { dismissLost, dismissMissing, expectAgain } from './dismiss';
import { saveHistory, streamHistory } from './history';
import { streamMetricsText } from './metrics';
import { allStreams, streamsOf } from './store';
import { streamsView } from './view';

let clusterId: string;
let poller: ClusterPoller;
const patience = { timeout: 60_000, interval: 200 };

const run = async (alias: string, script: string) =>
  onNode(poller.inventory.nodeArgs.get(alias) as NodeArgs, await consoleAccount(), 60_000, (session) =>
    session.run(script),
  );

async function view(access: Access = fullAccess) {
  await sweepNodes(clusterId);
  return streamsView({ clusterId, filter: '', offset: 0 }, { rows: 10_000, percent: 80 }, access);
}
const states = async () => (await view()).paths.rows.map(({ action, state }) => `${action} ${state}`);
const alerts = async (kind: AlertKind) =>
  reports(kind, scene(status([]), { now: Date.now() }, { streams: await streamsOf(clusterId) }));

async function restartDeck(): Promise<void> {
  for (const node of (await streamsOf(clusterId)).nodes.values()) release(node);
  allStreams().delete(clusterId);
}

withWorld();
beforeAll(async () => {
  const spec = sandboxSpec({ dataNodes: 3 });
  spec.nodeSettings.push({ name: 'clusterReplicationMode', value: 'master' });
  clusterId = await deployCluster('prod', '/opt/dolphindb', spec);
  await db().cluster.update({ where: { id: clusterId }, data: { deployedAt: new Date() } });
  const [inventory] = await watchedClusters();
  poller = new ClusterPoller(inventory as WatchedCluster, {
    intervalMs: () => 1000,
    changed: () => {},
    confirmed: () => {},
  });
  statusHub().pollers.set(clusterId, poller);
  await vi.waitUntil(() => poller.status?.nodes.every(({ health }) => health === 'running'), patience);
});
afterAll(async () => {
  poller.stop();
  statusHub().pollers.clear();
  await restartDeck();
});

test('only nodes with streams keep a session and are read between sweeps', async () => {
  await run('datanode1', 'share streamTable(1:0, [`x], [INT]) as ticks');
  await run('datanode2', 'subscribeTable("datanode1", "ticks", "far", -1, print, true)');
  expect(await sweepNodes(clusterId)).toEqual([]);
  const nodes = [...(await streamsOf(clusterId)).nodes.values()];
  const sessions = nodes.map(({ session }) => session?.id);
  for (const node of nodes) node.triedAt = 0;
  await pollStreams(clusterId);
  const expected = [poller.status?.leader?.alias, 'datanode1', 'datanode2'];
  expect(nodes.flatMap(({ alias, triedAt }) => (triedAt ? alias : [])).sort()).toEqual(expected);
  expect(nodes.map(({ session }) => session?.id)).toEqual(sessions);
  expect(sessions.filter(Boolean)).toHaveLength(3);
  expect(await states()).toEqual(['far quiet']);
  expect(await streamMetricsText()).toContain(
    'dolphindb_node_subscriptions{cluster="prod",node="datanode2"} 1',
  );
});

test('history outlasts a restart of Deck and downsampling', async () => {
  const [{ node, topic } = {}] = (await view()).paths.rows;
  await saveHistory(await streamsOf(clusterId), Date.now() - 2 * 86_400_000);
  await restartDeck();
  await thinHistory();
  expect(await db().metricBlock.count({ where: { resolutionS: 600 } })).toBe(2);
  expect((await streamHistory({ clusterId, node, topic, hours: 168 })).values.queueDepth).toEqual([0]);
});

test('a burst between two readings shows in the recent and the stored history', async () => {
  await view();
  const [{ node, topic } = {}] = (await view()).paths.rows;
  const rates = async () => (await streamHistory({ clusterId, node, topic, hours: 1 })).values.messageRate;
  await run('datanode1', 'insert into ticks values(1)');
  await expect.poll(states, patience).toEqual(['far flowing']);
  expect(await states()).toEqual(['far quiet']);
  expect((await rates())?.some(Boolean)).toBe(true);
  await saveHistory(await streamsOf(clusterId), Date.now() - 60_000);
  await restartDeck();
  expect((await rates())?.some(Boolean)).toBe(true);
});

/** A subscription that fails is remembered at once. */
async function subscribeBroken(): Promise<void> {
  await run(
    'datanode1',
    'def broken(msg) { throw "bad tick 123456" }\nsubscribeTable(, "ticks", "broken", -1, broken, true)\ninsert into ticks values(1)',
  );
  await expect.poll(states, patience).toContain('broken failing');
}
const unsubscribe = () => run('datanode1', 'unsubscribeTable(, "ticks", "broken")');

test('a loss while Deck is down is found, and each way of dismissing it lasts', async () => {
  await subscribeBroken();
  const [{ error, topic = '' } = {}] = (await view()).paths.rows;
  expect(error).toContain('bad tick');
  expect(error).not.toContain('123456');
  await restartDeck();
  await unsubscribe();
  expect(await states()).toContain('broken lost');

  const path = { clusterId, node: 'datanode1', topic };
  await dismissLost({ ...path, always: true }, admin);
  await restartDeck();
  await subscribeBroken();
  await unsubscribe();
  expect(await states()).not.toContain('broken lost');

  await subscribeBroken();
  await expectAgain(path, admin);
  await unsubscribe();
  expect(await states()).toContain('broken lost');

  const state = { expected: [], missing: [{ kind: 'subscription', name: 'datanode1/ticks/broken' }] };
  await db().nodeWork.create({ data: { clusterId, alias: 'datanode1', runId: 'r', state } });
  expect((await view()).missing).toHaveLength(1);
  await dismissMissing(path, admin);
  await restartDeck();
  expect(await view()).toMatchObject({ missing: [], paths: { total: 1 } });
  expect(await db().auditEntry.count({ where: { action: { endsWith: '-work' } } })).toBe(3);
});

test('a job that fails on a follower is reported and listed', async () => {
  const node =
    poller.status?.nodes.find(({ role, isLeader }) => role === 'controller' && !isLeader)?.alias ?? '';
  await run(node, 'def purge() { throw "no disk" }\nsubmitJob("purge", "Purge", purge)');
  await vi.waitFor(async () => {
    await sampleFailedJobs([clusterId]);
    expect(failedJobsOf(clusterId)).toMatchObject([{ node, id: 'purge' }]);
  }, patience);
  expect((await activityOf(clusterId, { examples: true })).jobs).toMatchObject([{ node, state: 'failed' }]);
});

test('a master reports a silent slave only while tasks wait, and names it only to those who may see it', async () => {
  const replicate = async (state: object) => {
    await everywhere(`echo '${JSON.stringify(state)}' > /opt/dolphindb/server/simulator-replication.json`);
    await sweepNodes(clusterId);
    return [...(await alerts('replication-stopped')), ...(await alerts('replication-behind'))];
  };
  const silent = {
    slaves: ['127.0.0.5:8800,127.0.0.6:8800'],
    pulledSecondsAgo: 900,
    tasks: 10,
    ageSeconds: 900,
  };
  expect(await replicate({ slaves: [] })).toEqual([]);
  expect(await replicate({ ...silent, finished: 10 })).toEqual([' good', ' good']);
  expect(await replicate({ ...silent, finished: 4, pulledSecondsAgo: 1 })).toEqual([' good', ' bad']);
  expect(await replicate({ ...silent, finished: 4 })).toEqual([' bad', ' bad']);

  const inventory = {
    id: 'dr',
    name: 'standby',
    nodes: [{ role: 'controller', host: '127.0.0.6', port: 8800 }],
  };
  statusHub().pollers.set('dr', { inventory } as never);
  expect((await view()).replication?.peers).toMatchObject([{ pending: 6, cluster: { name: 'standby' } }]);
  expect(JSON.stringify(await view({ clusters: { [clusterId]: 'viewer' } }))).not.toContain('standby');
});
