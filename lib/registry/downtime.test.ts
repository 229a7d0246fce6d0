import { beforeAll, expect, test } from 'vitest';
import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { decide } from '@/lib/operations/operation';
import { downtimeFindings } from '@/lib/operations/review/downtime';
import { outlookOf } from '@/lib/operations/review/outlook';
import { summaryOf } from '@/lib/operations/review/summary';
import { operate } from '@/lib/operations/start-stop/operation';
import { registerDeclaration } from '@/lib/runs/declaration';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { registerAction } from '@/lib/runs/registry';
import { soundState } from '@/lib/state/layout';
import { withStopped } from '@/lib/state/transitions';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';
import { allActions } from './actions';
import { declarations } from './kinds';

beforeAll(() => {
  for (const action of allActions) registerAction(action);
  for (const declaration of declarations) registerDeclaration(declaration);
});

const spec = defaultHaSpec(hosts(3));
const ha = knownCluster(spec, hosts(3));
const nodes = spec.nodes.filter(({ role, alias }) => role !== 'controller' || alias === 'controller1');
const oneController = knownCluster({ ...spec, ha: false, nodes }, hosts(3));

const facts = {
  leader: 'controller1',
  controllersUp: nodesOf(spec, 'controller').map(({ alias }) => alias),
  online: spec.nodes.map(({ alias }) => alias),
  lone: { count: 0, examples: [] },
};

const applied = (layout: ClusterSpec, plan: Plan, offline: string[] = []) =>
  outlookOf(withStopped({ ...soundState(layout), leader: 'controller1' }, offline), layout, plan);

async function asked(known: typeof ha, { plan, findings }: ReturnType<typeof decide>): Promise<string[]> {
  const { cluster } = caseOf(known, {}, undefined);
  const derived = downtimeFindings(cluster, applied(cluster.spec, plan), findings);
  return [...findings, ...derived].map(({ rule, accept, severity }) => `${rule} ${accept ?? severity}`);
}

test.each<[OperateVerb, string[] | undefined, string[]]>([
  ['start', undefined, []],
  ['stop', undefined, ['OPERATE-CONFIRM word']],
  ['restart', undefined, ['OPERATE-CONFIRM word']],
  ['stop', ['datanode1'], ['OPERATE-AWAY read']],
  ['stop', ['controller1'], ['OPERATE-LEADER read']],
  ['stop', ['controller2'], []],
  ['stop', ['controller1', 'controller2'], ['OPERATE-MAJORITY error']],
  ['rolling-restart', ['agent1', 'controller1'], ['OPERATE-AWAY read', 'OPERATE-LEADER read']],
])('%s of %j reports %j', async (verb, aliases, expected) => {
  expect(await asked(ha, decide(operate(verb), caseOf(ha, { aliases }, facts)))).toEqual(expected);
});

test.each([
  ['the only controller', oneController, 'rolling', ['OPERATE-LEADER read']],
  ['a Raft group', ha, 'rolling', ['OPERATE-LEADER warning']],
  ['nothing', oneController, 'later', []],
] as const)('removing a data node and restarting %s', async (_, known, restart, expected) => {
  const found = await asked(known, decideNodes(known, { remove: ['datanode3'] }, { input: { restart } }));
  expect(found.filter((each) => each.startsWith('OPERATE-'))).toEqual(expected);
});

const threeCopies = knownCluster({ ...spec, controllerSettings: { dfsReplicationFactor: '3' } }, hosts(3));

test.each<[OperateVerb, string[] | undefined, string, string[], RegExp, typeof ha]>([
  ['rolling-restart', undefined, 'OFFLINE', [], /^Clients of .*in turn\. When the leader/, ha],
  ['rolling-restart', undefined, 'CRASH', ['OPERATE-LEADER'], /^All clients/, oneController],
  ['rolling-restart', ['datanode1'], 'CRASH', ['OPERATE-AWAY'], /Writes can fail/, threeCopies],
  ['restart', ['controller1'], 'CRASH', [], /^All clients/, oneController],
  ['restart', ['agent1'], 'CRASH', [], /^No client is disconnected\.$/, ha],
  ['stop', undefined, 'CRASH', [], /until you start/, ha],
  [
    'stop',
    ['datanode1'],
    'CRASH',
    [],
    /^Clients of datanode1\. A write in progress may roll back[^.]*\.$/,
    ha,
  ],
  ['stop', ['datanode1'], 'OFFLINE', ['OPERATE-INTERVAL'], /datanode1/, ha],
  ['start', undefined, 'OFFLINE', [], /^Nobody/, ha],
])(
  '%s of %j with automatic restart at %s has the hazards %j',
  async (verb, aliases, level, hazards, who, known) => {
    const it = caseOf(known, { aliases }, { ...facts, restart: { seconds: 30, level } });
    const { plan, findings } = decide(operate(verb), it);
    const outlook = applied(it.cluster.spec, plan);
    const all = [
      ...findings,
      ...downtimeFindings(it.cluster, outlook, findings, operate(verb).asksForOutage?.(it)),
    ];
    expect(all.filter(isHazard).map(({ rule }) => rule)).toEqual(hazards);
    expect(summaryOf(outlook).interrupts.en).toMatch(who);
  },
);

test.each([
  [['datanode1', 'datanode2'], [], 1, /Writes can fail on all/],
  [['datanode1'], ['datanode2'], 1, /Writes can fail on all/],
  [['datanode1'], ['datanode2', 'datanode3'], 1, /^All clients/],
  [['datanode1'], ['datanode1'], 0, /^No client is disconnected\.$/],
  [['controller2'], ['controller3'], 1, /^All clients/],
  [['controller2'], ['datanode3'], 0, /^No client/],
  [['datanode1'], ['controller2', 'controller3', 'datanode2'], 0, /fail already/],
  [['datanode1', 'datanode2', 'datanode3'], [], 0, /^All clients/],
])('stopping %j while %j are offline has %i hazards', (aliases, offline, hazards, who) => {
  const it = caseOf(ha, { aliases }, facts);
  const { plan } = decide(operate('stop'), it);
  expect(downtimeFindings(it.cluster, applied(spec, plan, offline), [], true).filter(isHazard)).toHaveLength(
    hazards,
  );
  expect(summaryOf(applied(spec, plan, offline)).interrupts.en).toMatch(who);
});

test.each([
  ['start', ['datanode1'], ['datanode1'], 'none'],
  ['stop', ['agent1'], [], 'none'],
  ['stop', ['datanode1'], [], 'some'],
  ['stop', ['datanode1'], ['datanode2'], 'writes'],
  ['stop', ['controller2'], ['controller3'], 'outage'],
  ['restart', undefined, [], 'outage'],
  ['stop', ['datanode1'], ['controller2', 'controller3'], 'down'],
])('%s of %j while %j are offline has the impact %s', (verb, aliases, offline, impact) => {
  const { plan } = decide(operate(verb), caseOf(ha, { aliases }, facts));
  expect(summaryOf(applied(spec, plan, offline)).impact).toBe(impact);
});

test.each([
  ['stop', [], { before: 'running', after: 'down', restarts: false }],
  ['restart', [], { before: 'running', after: 'running', restarts: true }],
  ['restart', ['datanode1'], { before: 'down', after: 'running', restarts: false }],
])('the picture of a %s with %j offline marks only that node', (verb, offline, outcome) => {
  const { plan } = decide(operate(verb), caseOf(ha, { aliases: ['datanode1'] }, facts));
  const { nodes } = summaryOf(applied(spec, plan, offline));
  expect(nodes).toHaveLength(spec.nodes.length);
  expect(nodes.filter(({ before, after, restarts }) => restarts || before !== after)).toMatchObject([
    { alias: 'datanode1', ...outcome },
  ]);
});

test('the summary of a resume leaves out the stops that are done', () => {
  const { plan } = decide(operate('restart'), caseOf(ha, {}, facts));
  expect(summaryOf(outlookOf(soundState(spec), spec, plan, planSteps(plan).slice(-1))).interrupts.en).toMatch(
    /^Nobody/,
  );
});

test('an election does not hide that a stop ends all writes', () => {
  const it = caseOf(ha, { aliases: ['datanode1'] }, facts);
  const state = { ...withStopped(soundState(spec), ['controller2', 'datanode2']), leader: null };
  const outlook = outlookOf(state, spec, decide(operate('stop'), it).plan);
  expect(downtimeFindings(it.cluster, outlook, [], true).filter(isHazard)).toHaveLength(1);
});

test.each([
  [['controller2', 'controller3'], ['controller2', 'controller3'], ['OPERATE-SILENT']],
  [['controller3'], ['controller2'], ['OPERATE-SILENT']],
  [['datanode3'], ['datanode2'], ['OPERATE-SILENT']],
  [['datanode3'], ['datanode3'], []],
  [['controller2', 'controller3'], undefined, []],
])('with %j silent, a restart of %j is possible with the hazards %j', (silent, aliases, hazards) => {
  const it = caseOf(ha, { aliases }, facts);
  const mute = (node) =>
    silent.includes(node.alias) ? { ...node, condition: 'unresponsive', inContact: 'unknown' } : node;
  const state = { ...soundState(spec), nodes: soundState(spec).nodes.map(mute) };
  const { plan, findings } = decide(operate('restart'), { ...it, state });
  expect(plan.stages).not.toEqual([]);
  const derived = downtimeFindings(it.cluster, outlookOf(state, spec, plan), findings, true);
  expect(derived.filter(isHazard).map(({ rule }) => rule)).toEqual(hazards);
});

test.each<[OperateVerb, string[], string[]]>([
  ['restart', ['controller1'], []],
  ['restart', ['controller1', 'controller2'], ['OPERATE-SILENT']],
  ['restart', ['controller1', 'datanode1'], ['OPERATE-SILENT']],
  ['stop', ['controller1'], ['OPERATE-SILENT']],
])('while two controllers hang, a %s of %j has the hazards %j', (verb, aliases, hazards) => {
  const it = caseOf(ha, { aliases }, facts);
  const hang = (node) =>
    /controller[12]/.test(node.alias) ? { ...node, condition: 'unresponsive', inContact: 'no' } : node;
  const state = { ...soundState(spec), leader: null, nodes: soundState(spec).nodes.map(hang) };
  const { plan, findings } = decide(operate(verb), { ...it, state });
  const derived = downtimeFindings(it.cluster, outlookOf(state, spec, plan), findings, true);
  expect(derived.filter(isHazard).map(({ rule }) => rule)).toEqual(hazards);
});

test.each<[string, OperateVerb, string[] | undefined, string[]]>([
  ['datanode1', 'restart', ['datanode2'], ['read']],
  ['datanode1', 'rolling-restart', undefined, ['read']],
  ['controller3', 'stop', ['controller2'], ['read']],
  ['controller3', 'restart', ['datanode2'], []],
  ['datanode1', 'restart', ['datanode1'], []],
  ['datanode1', 'restart', undefined, []],
  ['datanode1 datanode2', 'restart', ['datanode2'], ['warning']],
])('while %s keeps crashing, a %s of %j reports %j', (crashing, verb, aliases, expected) => {
  const it = caseOf(ha, { aliases }, facts);
  const streak = { since: 0, failures: 3, exits: 3, failedAt: 0, longestMs: 9000, quietMs: 0 };
  const memory = { at: 0, nodes: crashing.split(' ').map((alias) => ({ ...streak, alias })) };
  const state = { ...soundState(spec), leader: 'controller1', memory };
  const { plan, findings } = decide(operate(verb), { ...it, state });
  const found = downtimeFindings(it.cluster, outlookOf(state, spec, plan), findings, true).filter(
    ({ rule }) => rule === 'OPERATE-UNSTABLE',
  );
  expect(found.map(({ accept, severity }) => accept ?? severity)).toEqual(expected);
  for (const { message } of found) expect(message.en).toContain(crashing.split(' ')[0]);
});

test('a stop beside a node that returns no queries is a hazard', () => {
  const it = caseOf(ha, { aliases: ['datanode2'] }, facts);
  const memory = { at: 0, nodes: [], stalled: ['datanode1'] };
  const state = { ...soundState(spec), leader: 'controller1', memory };
  const { plan, findings } = decide(operate('stop'), { ...it, state });
  const found = downtimeFindings(it.cluster, outlookOf(state, spec, plan), findings, true);
  expect(found.filter(isHazard)).toMatchObject([{ rule: 'OPERATE-UNSTABLE', covers: ['datanode1'] }]);
});
