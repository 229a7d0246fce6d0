import { expect, test } from 'vitest';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import {
  type CarryNodeArgs,
  PlaceReplicasArgs,
  type ReturnNodeArgs,
} from '@/lib/cluster/rollout/node-change-args';
import { changedSpec, removedNodes } from '@/lib/core/topology/change-nodes';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { planSteps } from '@/lib/runs/plan-schema';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';
import { finalizeMoves } from './finalize';
import { closedDirectory, type Move } from './moves';
import type { StartedMove } from './revert-move';

const [first, ...others] = hosts(3);
const spec = defaultHaSpec(hosts(1), { controllers: 3 });
const known = knownCluster(spec, hosts(3), '/home/dolphindb');
const nothing = { hosts: [], add: [], remove: [] };
const moving = ['controller2', 'controller3', 'node2', 'node3'];
const nodeChange = withMoves(spec, nothing, { aliases: moving, hosts: others });
const { findings, plan } = decideNodes(known, nodeChange);
const steps = planSteps(plan);
const filesOn = (host: string) =>
  steps
    .filter(({ action, host: at }) => action === 'write-config' && at === host)
    .map(({ args }) => args as { dir: string; files: { name: string; content: string }[] });

test('three controllers on one server are spread over three, each with a controller, an agent and a data node', () => {
  expect(nodeChange.add.map(({ alias, host, port }) => `${alias} ${host}:${port}`)).toEqual([
    'controller2 10.0.0.81:9902',
    'controller3 10.0.0.82:9903',
    'node2 10.0.0.81:9908',
    'node3 10.0.0.82:9909',
    'agent2 10.0.0.81:9904',
    'agent3 10.0.0.82:9904',
  ]);
  expect(findings.filter(({ severity, accept }) => severity === 'error' && !accept)).toEqual([]);
});

test('node data is copied to the same path on the new host, after the stop and before the start', () => {
  const keys = plan.stages.map(({ key }) => key);
  const order = ['save', 'stop-controllers', 'carry', 'files', 'controllers', 'record'];
  expect(keys.filter((key) => order.includes(key))).toEqual(order);
  const carried = steps
    .filter(({ action }) => action === 'carry-node')
    .map(({ args }) => args as CarryNodeArgs);
  expect(carried.map(({ alias, from, paths }) => [alias, from.address, ...paths])).toEqual([
    ['controller2', first?.address, '/home/dolphindb_2/server/clusterDemo/data/controller2'],
    ['controller3', first?.address, '/home/dolphindb_3/server/clusterDemo/data/controller3'],
    ['node2', first?.address, '/home/dolphindb_1/server/clusterDemo/data/node2'],
    ['node3', first?.address, '/home/dolphindb_1/server/clusterDemo/data/node3'],
  ]);
});

test.each([
  ['/opt/ddb/one/server/clusterDemo/data/n1', '/opt', '/opt/ddb/one'],
  ['/opt/ddb/one/server/clusterDemo/data/n1', '/opt/ddb/one', '/opt/ddb/one'],
  ['/opt/ddb/one/server/clusterDemo/data/n1', '/opt/ddb/one/server', '/opt/ddb/one/server/clusterDemo/data'],
  ['/data1/n1/vol', '/', '/data1/n1'],
])(
  'the remedy for %s below the read-only %s leaves a new installation’s directory empty',
  (path, closed, made) => {
    const move = { alias: 'n1', to: { address: 'h2' }, around: { onTarget: ['/opt/ddb/one'] } } as Move;
    const { remedy } = closedDirectory(move, { path, byContent: false, except: [] }, 'ddb', closed);
    expect(remedy?.en).toBe(`Run as root on h2: install -d -o ddb ${made}`);
  },
);

test('the config files use the new addresses, and each node is listed once', () => {
  const [agent, controller] = filesOn('10.0.0.81').sort((a, b) => a.dir.localeCompare(b.dir));
  expect([agent?.dir, controller?.dir]).toEqual(['/home/dolphindb_1', '/home/dolphindb_2']);
  const text = (files: typeof agent, name: string) =>
    files?.files.find((file) => file.name === name)?.content ?? '';
  expect(text(controller, 'controller.cfg')).toContain('localSite=10.0.0.81:9902:controller2');
  expect(text(agent, 'agent.cfg')).toContain(
    'sites=10.0.0.81:9904:agent2:agent,10.0.0.80:9901:controller1:controller,10.0.0.81:9902:controller2:controller,10.0.0.82:9903:controller3:controller',
  );
  const rows = text(controller, 'cluster.nodes').trim().split('\n').slice(1);
  expect(rows.map((row) => row.split(',')[0]).sort()).toEqual([
    '10.0.0.80:9901:controller1',
    '10.0.0.80:9904:agent1',
    '10.0.0.80:9907:node1',
    '10.0.0.81:9902:controller2',
    '10.0.0.81:9904:agent2',
    '10.0.0.81:9908:node2',
    '10.0.0.82:9903:controller3',
    '10.0.0.82:9904:agent3',
    '10.0.0.82:9909:node3',
  ]);
});

test('a moved controller does not take over another controller’s directory', () => {
  const three = defaultHaSpec(hosts(3));
  const onto = withMoves(three, nothing, { aliases: ['controller1'], hosts: others.slice(0, 1) });
  const before = resolveLayout({ ...known.cluster, spec: three }, known.hosts);
  const after = resolveLayout({ ...before, spec: changedSpec(three, onto) }, known.hosts);
  const controllers = after.installations.map(
    ({ dir, controller }) => `${controller?.address} ${dir} ${controller?.alias}`,
  );
  expect(controllers).toContain('10.0.0.81 /home/dolphindb controller2');
  expect(controllers).not.toContain('10.0.0.81 /home/dolphindb controller1');
});

test('the controller and agent services are disabled on a server that all nodes have left', () => {
  const four = { ...known, hosts: hosts(4).map(({ address }) => ({ id: `h-${address}`, address })) };
  const three = defaultHaSpec(hosts(3));
  const all = three.nodes.filter(({ host }) => host === first?.address).map(({ alias }) => alias);
  const emptied = withMoves(three, nothing, { aliases: all, hosts: hosts(4).slice(3) });
  const { plan: away } = decideNodes({ ...four, cluster: { ...known.cluster, spec: three } }, emptied);
  const retired = planSteps(away).filter(({ action }) => action === 'disable-unit');
  expect(retired.map(({ key, host }) => `${key} ${host}`)).toEqual([
    'disable-unit@controller1 10.0.0.80',
    'disable-unit@agent1 10.0.0.80',
  ]);
});

test('a controller run by a service is started by its command on the new host, and the old service is disabled', () => {
  const four = hosts(4).map(({ address }) => ({ id: `h-${address}`, address }));
  const three = { ...known.cluster, spec: defaultHaSpec(hosts(3)) };
  const start = { unit: 'ddbcontroller.service', command: ['./../dolphindb', '-mode', 'controller'] };
  const installations = resolveLayout(three, four.slice(0, 3)).installations.map((at) => ({
    ...at,
    ...(at.controller && { controller: { ...at.controller, start } }),
  }));
  const onto = withMoves(three.spec, nothing, { aliases: ['controller1'], hosts: hosts(4).slice(3) });
  const moving = planSteps(
    decideNodes({ ...known, hosts: four, cluster: { ...three, installations } }, onto).plan,
  );
  const started = moving.filter(({ key }) => key === 'start-controller@10.0.0.83');
  expect(started.map(({ args }) => (args.node as NodeArgs).start)).toEqual([{ command: start.command }]);
  const retired = moving.filter(({ action }) => action === 'disable-unit');
  expect(retired.map(({ host, args }) => [host, args.unit])).toEqual([['10.0.0.80', start.unit]]);
});

test('a revert restores the nodes’ directories and metadata without contacting the dead host', () => {
  const before = resolveLayout(known.cluster, known.hosts.slice(0, 1));
  const reached = { ...changedSpec(spec, nodeChange), hosts: [...spec.hosts, ...nodeChange.hosts] };
  const cluster = resolveLayout({ ...before, spec: reached }, known.hosts);
  const back = { add: removedNodes(spec, nodeChange), remove: nodeChange.add.map(({ alias }) => alias) };
  const of = (action: string) => steps.filter((step) => step.action === action);
  const home = {
    cluster: before,
    carried: of('carry-node'),
    backups: of('take-backup'),
    services: [],
  };
  const planWith = (more: Partial<StartedMove>) => {
    const facts = { silent: ['10.0.0.81'], home: { ...home, ...more } };
    return decideNodes({ ...known, cluster }, back, { facts, input: { undoes: 'r0' } }).plan;
  };
  const undo = planSteps(planWith({}));
  expect(undo.some(({ host }) => host === '10.0.0.81')).toBe(false);
  const returned = undo.filter(({ action }) => action === 'return-node');
  expect(returned.map(({ key, host, args }) => [key, host, (args as ReturnNodeArgs).to?.address])).toEqual([
    ['return-node@controller2', '10.0.0.80', undefined],
    ['return-node@controller3', '10.0.0.80', '10.0.0.82'],
    ['return-node@node2', '10.0.0.80', undefined],
    ['return-node@node3', '10.0.0.80', '10.0.0.82'],
  ]);
  expect(undo.filter(({ action }) => action === 'restore-backup')).toHaveLength(3);
  // The change had not reached the controllers.
  expect(planWith({ backups: [] }).stages[0]?.key).toBe('controllers');
});

test('a change that moves nodes cannot also remove other nodes', () => {
  const { findings: found } = decideNodes(known, { ...nodeChange, remove: [...nodeChange.remove, 'node1'] });
  expect(found.map(({ rule }) => rule)).toContain('SETUP-MOVE-ALONE');
});

test('deleting an old copy that may be the only one requires confirmation', () => {
  const carried = steps.find(({ action }) => action === 'carry-node')?.args as CarryNodeArgs;
  const proofs = Object.entries({ node2: true, node3: false, removed: true });
  const moves = proofs.map(([alias, proven]) => ({ ...carried, alias, proven, reached: true }));
  const asked = finalizeMoves
    .validate(caseOf(known, {}, { moves, health: [] }))
    .filter(({ accept }) => accept === 'answer');
  expect(asked.map(({ alias }) => alias)).toEqual(['node3', 'removed']);
});

test('the review warns that moving controllers is undocumented, but does not warn when moving a data node', () => {
  expect(findings.map(({ rule }) => rule)).toContain('SETUP-UNDOCUMENTED');
  const dataOnly = withMoves(spec, nothing, { aliases: ['node2'], hosts: others.slice(0, 1) });
  expect(decideNodes(known, dataOnly).findings.map(({ rule }) => rule)).not.toContain('SETUP-UNDOCUMENTED');
});

test.each(['0', '2'])(
  'a spread that leaves two data nodes together separates their replicas at reliability level %s',
  (level) => {
    const plain = defaultHaSpec(hosts(1), { controllers: 3, dataNodesPerHost: 4 });
    const four = {
      ...plain,
      controllerSettings: { ...plain.controllerSettings, dfsReplicaReliabilityLevel: level },
    };
    const spread = withMoves(four, nothing, { aliases: moving, hosts: others });
    const last = planSteps(decideNodes(knownCluster(four, hosts(3)), spread).plan).at(-1);
    const { copies, groups } = PlaceReplicasArgs.parse(last?.args).placement;
    expect(copies).toBe(2);
    expect(groups.map((group) => group.map(({ alias }) => alias).join()).sort()).toEqual([
      'node1,node4',
      'node2',
      'node3',
    ]);
  },
);

test('a spread to one data node per server copies no replicas', () => {
  expect(steps.map(({ action }) => action)).not.toContain('place-replicas');
});
