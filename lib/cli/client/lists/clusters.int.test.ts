// @needs hosts=0
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { verdictsFor } from '@/lib/health/fleet';
import { statusHub } from '@/lib/monitoring/status/hub';
import { summarizeStatus } from '@/lib/monitoring/status/summary';
import { changeTracker, db } from '@/lib/platform/db/client';
import { nodeStatus, statusWith } from '@/lib/testing/alerts/scene';
import { withClient } from '@/lib/testing/client-context';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { clusters } from './clusters';

withDatabase();
const client = withClient();
const daysAgo = (days: number): Date => new Date(Date.now() - days * 86_400_000);
const ids: Record<string, string> = {};

async function store(name: string, host: string, dataNode?: 'running' | 'stopped'): Promise<void> {
  const nodes = ['controller', 'agent', 'datanode'].map((role, at) => ({
    host,
    role,
    alias: `${role}1`,
    port: 18_800 + at,
  }));
  const spec = {
    ha: false,
    hosts: [{ name: 'h1', address: host }],
    nodes,
    controllerSettings: {},
    agentSettings: {},
    nodeSettings: [],
  };
  const { clusterId } = await storeCluster(spec, { name, deployedAt: dataNode ? new Date() : null });
  ids[name] = clusterId;
  if (!dataNode) return;
  const figures = { diskCapacity: 100e9, diskFreeSpace: 60e9 };
  const status = {
    ...statusWith(clusterId, {}, Date.now()),
    intervalMs: 600_000,
    leader: { alias: 'controller1', host, port: 18_800 },
    nodes: nodes.map((node) =>
      nodeStatus(node.alias, { ...node, ...(node.role === 'datanode' && { health: dataNode, figures }) }),
    ),
  };
  statusHub().pollers.set(clusterId, { name, status, inventory: {} });
  statusHub().summaries.set(clusterId, summarizeStatus(status, 0, undefined));
}

beforeAll(async () => {
  await store('a-draft', '127.0.0.2');
  await store('calm', '127.0.0.3', 'running');
  await store('troubled', '127.0.0.4', 'stopped');
  await db().cluster.update({ where: { id: ids.troubled }, data: { environment: 'production' } });
  await db().restartMark.create({
    data: { clusterId: ids.calm, alias: 'datanode1', revision: 1, since: new Date() },
  });
  await db().alertIncident.createMany({
    data: [null, daysAgo(6), daysAgo(8)].map((closedAt) => ({
      clusterId: ids.troubled,
      openedAt: daysAgo(9),
      closedAt,
    })),
  });
});
afterAll(() => {
  statusHub().pollers.clear();
  statusHub().summaries.clear();
});

async function printed(flags = {}): Promise<string[]> {
  const context = client(flags);
  await clusters('', context);
  return context.stdout.slice(1);
}

test('the worst cluster comes first, with its cause and figures, and drafts come last', async () => {
  expect(await printed()).toEqual([
    expect.stringMatching(
      /^troubled +degraded +Production +Critical.* Not checked +not checked +2 .*datanode1/,
    ),
    expect.stringMatching(/^calm +running +- .* 40% +Not checked +1 node to restart +0 /),
    expect.stringMatching(/^a-draft +draft[ -]+$/),
  ]);
  expect(await printed({ limit: '1' })).toEqual([expect.stringMatching(/^troubled/)]);
});

test('the page gets only its user’s clusters, and a new incident costs one query', async () => {
  const access = { clusters: { [ids.calm]: 'viewer' } };
  expect(await verdictsFor(access)).toMatchObject([
    { clusterId: ids.calm, attention: { incidents: 0, restarts: 1 } },
  ]);
  await db().alertIncident.create({
    data: { clusterId: ids.calm, openedAt: new Date(), closedAt: new Date() },
  });
  const read = vi.spyOn(changeTracker(), 'read');
  expect(await verdictsFor(access)).toMatchObject([{ attention: { incidents: 1 } }]);
  expect(read.mock.calls.filter(([table]) => table === 'AlertIncident')).toHaveLength(1);
});
