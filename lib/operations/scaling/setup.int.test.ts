import { beforeAll, expect, test } from 'vitest';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import { suggestHostNodes, suggestNode } from '@/lib/core/topology/change-nodes-defaults';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { capabilities } from '@/lib/protocols/dolphindb/capabilities';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { texts } from '@/lib/protocols/dolphindb/values';
import { withLeader } from '@/lib/protocols/dolphindb/with-leader';
import { planDeploy } from '@/lib/testing/case';
import { askNode } from '@/lib/testing/data';
import { decideNodes } from '@/lib/testing/nodes';
import { sandboxVersion } from '@/lib/testing/packages';
import { type RunOptions, runPlan } from '@/lib/testing/run-plan';
import {
  addresses,
  consoleAccount,
  deployInput,
  emptyHosts,
  sandboxHosts,
  sandboxSpec,
  useSandboxBackups,
} from '@/lib/testing/sandbox';
import { crash, onHost } from '@/lib/testing/ssh/sandbox';
import { type SetupRecord, setSetupStore } from './setup-store';

const connect = sandboxHosts(3);

/** The current cluster. Runs update it when they record a change, as in production. */
let spec: ClusterSpec;
let recorded: SetupRecord[] = [];

const host = (at: number) => ({ name: `P${at + 1}`, address: addresses[at] ?? '' });
const sites = () =>
  nodesOf(spec, 'controller').map((node) => ({ host: node.host, port: node.port, alias: node.alias }));

function setup(nodeChange: Partial<NodeChange>, options: Partial<RunOptions> = {}) {
  const { plan } = decideNodes(deployInput({ spec }), nodeChange);
  return { plan, run: () => runPlan(plan, { connect, ...options }) };
}

async function deploy(next: ClusterSpec): Promise<void> {
  await emptyHosts();
  spec = next;
  recorded = [];
  expect((await runPlan(planDeploy(deployInput({ spec })), { connect })).errors).toEqual([]);
}

const listed = async () => (await findLeader(sites(), { timeoutMs: 60_000 })).nodes;
const online = async () => (await listed()).filter((node) => node.online).map(({ alias }) => alias);
const rows = async () =>
  withLeader(sites(), await consoleAccount(), async (session) =>
    texts(await session.call('getClusterNodesCfg')),
  );

beforeAll(() => {
  useSandboxBackups();
  setSetupStore({
    isRecorded: async (_, nodeChange) =>
      nodeChange.add.every(({ alias }) => spec.nodes.some((node) => node.alias === alias)) &&
      !nodeChange.remove.some((alias) => spec.nodes.some((node) => node.alias === alias)),
    record: async (change) => {
      recorded.push(change);
      spec = changedSpec(spec, change.wish);
      return recorded.length;
    },
  });
});

test('a running two-host cluster scales out to a third host and back in', async () => {
  await deploy(defaultHaSpec([host(0), host(1)], { ha: false }));
  const third = host(2);
  const nodeChange = {
    hosts: [third],
    add: suggestHostNodes(spec, third.address, { controller: 0, datanode: 1, computenode: 1 }),
  };
  const before = await onHost(0, 'pgrep -f "[d]olphindb.*-mode " | sort | tr "\\n" " "');
  const growth = setup(nodeChange);
  const grown = await growth.run();
  expect(grown.errors).toEqual([]);
  expect(await online()).toEqual(expect.arrayContaining(['agent3', 'datanode3', 'computenode3']));
  expect(await rows()).toEqual(
    expect.arrayContaining([
      `${third.address}:8802:datanode3,datanode`,
      `${third.address}:8801:agent3,agent`,
    ]),
  );
  expect(await onHost(0, 'pgrep -f "[d]olphindb.*-mode " | sort | tr "\\n" " "')).toBe(before);
  const again = await growth.run();
  expect(again.errors).toEqual([]);
  expect([...again.steps].filter(([key, how]) => !/^(prove|check)-/.test(key) && how !== 'skipped')).toEqual(
    [],
  );
  expect(recorded).toHaveLength(1);

  const compute = await setup({ remove: ['computenode3'] }).run();
  expect(compute.errors).toEqual([]);
  expect((await rows()).join()).not.toContain('computenode3');
  // A server without removeNode lists it until the controllers restart.
  const isListed = (await listed()).some(({ alias }) => alias === 'computenode3');
  expect(isListed).toBe(!hasArrived(sandboxVersion, capabilities.removeNode.since));
  expect(await onHost(2, 'pgrep -fc "[c]omputenode3" || true')).toBe('0');

  const rest = await setup({ remove: ['datanode3', 'agent3'] }).run();
  expect(rest.errors).toEqual([]);
  expect((await rows()).join('\n')).not.toContain(third.address);
  // Only compute nodes can be removed online. The controller lists the others until it restarts.
  expect((await listed()).map(({ alias }) => alias)).toContain('datanode3');
  expect(recorded.at(-1)?.restart).toEqual(['controller1']);
  expect(spec.hosts).toHaveLength(2);
});

test('adding nodes to an HA cluster survives a leader crash, and stopped nodes with last replicas cannot be removed', async () => {
  await deploy(sandboxSpec({ dataNodes: 3 }));
  const nodeChange = {
    add: [
      suggestNode(spec, 'datanode', addresses[0] ?? ''),
      suggestNode(spec, 'computenode', addresses[1] ?? ''),
    ],
  };
  const restartLeader = async (key: string) => {
    if (key !== 'arrive') return true;
    const { leader } = await findLeader(sites(), { timeoutMs: 60_000 });
    await onHost(
      addresses.indexOf(leader?.host ?? ''),
      `${crash('pgrep -f "[d]olphindb.*-mode controller"')}; cd /opt/dolphindb/server/clusterDemo && setsid sh startController.sh </dev/null >/dev/null 2>&1 &`,
    );
    return true;
  };
  const joined = await setup(nodeChange, { beforeStage: restartLeader }).run();
  expect(joined.errors).toEqual([]);
  expect(await online()).toEqual(expect.arrayContaining(['datanode4', 'computenode1']));
  expect((await rows()).filter((row) => /datanode4|computenode1/.test(row))).toHaveLength(2);

  await askNode(
    addresses[0],
    8803,
    'db = database("dfs://kept", VALUE, 1..4); t = table(1..4 as id, double(1..4) as v); pt = createPartitionedTable(db, t, "pt", "id"); pt.append!(t)',
  );
  const gone = ['datanode1', 'datanode2', 'datanode3'];
  await withLeader(sites(), await consoleAccount(), (leader) => leader.call('stopDataNode', [gone]));
  await expect.poll(async () => (await online()).filter((alias) => gone.includes(alias))).toEqual([]);
  const refused = await setup({ remove: gone }).run();
  expect(refused.errors.map(({ code, seen }) => (code.startsWith('SETUP') ? code : seen))).toEqual([
    'SETUP-LAST-REPLICA',
  ]);
  expect((await rows()).filter((row) => row.endsWith(',datanode'))).toHaveLength(4);
});

test('a Raft controller is replaced with the cluster stopped, even if the run is interrupted midway', async () => {
  await deploy(sandboxSpec({ dataNodes: 3 }));
  const nodeChange = {
    add: [{ alias: 'controller4', role: 'controller' as const, host: addresses[2] ?? '', port: 8810 }],
    remove: ['controller3'],
  };
  const change = setup(nodeChange);
  const cut = await runPlan(change.plan, { connect, beforeStage: (key) => key !== 'files' });
  expect(cut.errors).toEqual([]);
  expect(await onHost(0, 'pgrep -fc "[d]olphindb.*-mode " || true')).toBe('0');
  const done = new Set([...cut.steps.keys()]);
  const rest = {
    ...change.plan,
    stages: change.plan.stages.filter(({ steps }) => !steps.every(({ key }) => done.has(key))),
  };
  expect((await runPlan(rest, { connect })).errors).toEqual([]);
  const view = await findLeader(sites(), { timeoutMs: 60_000 });
  expect(
    view.nodes
      .filter((node) => node.role === 'controller' && node.online)
      .map(({ alias }) => alias)
      .sort(),
  ).toEqual(['controller1', 'controller2', 'controller4']);
  const agent = await onHost(0, 'cat /opt/dolphindb/server/clusterDemo/config/agent.cfg');
  expect(agent).toContain(`${addresses[2]}:8810:controller4:controller`);
  expect(agent).not.toContain('controller3');
  expect(await onHost(0, 'cat /opt/dolphindb/.deck/before/r1/agent.cfg')).toContain('controller3');
  expect(await online()).toEqual(expect.arrayContaining(['datanode1', 'datanode2', 'datanode3']));
});
