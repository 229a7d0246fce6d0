import { describe, expect, test } from 'vitest';
import type { OperateFacts, OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { soundState } from '@/lib/state/layout';
import { caseOf } from '@/lib/testing/case';
import { withControllers, withHostsAway } from '@/lib/testing/operations/host-faults';
import { knownCluster } from '@/lib/testing/operations/known';
import { decide } from '../operation';
import { operate } from './operation';

const { cluster, hosts } = knownCluster();
const { spec } = cluster;
const of = (role: string) => spec.nodes.filter((node) => node.role === role).map(({ alias }) => alias);
const everything = spec.nodes.map(({ alias }) => alias);

const sound = soundState(spec);
const well: OperateFacts = {
  leader: 'controller2',
  controllersUp: of('controller'),
  online: everything,
  lone: { count: 0, examples: [] },
};

interface Options {
  operation: OperateVerb;
  aliases?: string[];
  startAgents?: boolean;
}
type Decided = ReturnType<typeof plan>;

function plan({ operation, ...input }: Options, facts: Partial<OperateFacts> = {}, state = sound) {
  const it = { ...caseOf({ cluster, hosts }, input, { ...well, ...facts }), at: '2024-01-05T09:30:00.000Z' };
  return decide(operate(operation), { ...it, state: withControllers(state, it.facts.controllersUp) });
}

const refusals = ({ findings }: Decided) => findings.filter(({ severity }) => severity === 'error');
const codes = (result: Decided) => refusals(result).map(({ rule }) => rule);
const stages = ({ plan: { stages: all } }: Decided) => all.map(({ key }) => key);
const keys = ({ plan: { stages: all } }: Decided) => all.flatMap(({ steps }) => steps.map(({ key }) => key));

describe('stage order', () => {
  test('a restart stops data nodes, then agents, then controllers, and starts them in reverse order', () => {
    expect(stages(plan({ operation: 'restart' }))).toEqual([
      'stop-nodes',
      'stop-agents',
      'stop-controllers',
      'controllers',
      'leader',
      'agents',
      'agents-online',
      'nodes',
      'nodes-ready',
    ]);
  });

  test('restarting selected nodes runs a check, then stops and starts only those nodes', () => {
    const result = plan({ operation: 'restart', aliases: ['datanode1', 'computenode3'] });
    expect(stages(result)).toEqual(['check', 'stop-nodes', 'nodes', 'nodes-ready']);
    const named = result.plan.stages.flatMap(({ steps }) =>
      steps.flatMap(({ args }) => (args.nodes as { alias: string }[]).map(({ alias }) => alias)),
    );
    expect(new Set(named)).toEqual(new Set(['datanode1', 'computenode3']));
  });

  test('a full start waits for all controllers, and a start of selected nodes waits only for a majority', () => {
    const waitingActions = (aliases?: string[]) =>
      plan({ operation: 'start', ...(aliases && { aliases }) })
        .plan.stages.flatMap(({ steps }) => steps)
        .filter(({ action }) => ['await-leader', 'await-agents', 'start-nodes'].includes(action))
        .map(({ action, args }) => `${action}${args.quorum ? ' by majority' : ''}`);
    expect(waitingActions()).toEqual(['await-leader', 'await-agents', 'start-nodes']);
    expect(waitingActions(['controller1', 'agent1', 'datanode1'])).toEqual([
      'await-agents by majority',
      'start-nodes by majority',
    ]);
  });

  test('a rolling restart gates each node in order: compute nodes, data nodes, agents, controllers, leader last', () => {
    const result = plan({ operation: 'rolling-restart' });
    const order = [
      ...of('computenode'),
      ...of('datanode'),
      ...of('agent'),
      'controller1',
      'controller3',
      'controller2',
    ];
    const round = (alias: string) => {
      const action = /^(controller|agent)/.exec(alias)?.[0] ?? 'nodes';
      return ['gate', `stop-${action}`, `start-${action}`, 'ready'].map((key) => `${key}@${alias}`);
    };
    expect(keys(result)).toEqual(['check-operation', ...order.flatMap(round), 'rolling-settle']);
    for (const { key, parallelism } of result.plan.stages)
      if (key.startsWith('rolling-')) expect(parallelism).toBe(1);
    expect(stages(result).at(-1)).toBe('rolling-settle');
  });

  test('the same input gives the same plan', () => {
    expect(plan({ operation: 'rolling-restart' })).toEqual(plan({ operation: 'rolling-restart' }));
  });
});

test('a rolling restart says so if the state of recovery could not be read', () => {
  expect(plan({ operation: 'rolling-restart' }, { unanswered: 'timed out' }).findings).toMatchObject([
    { rule: 'ROLLING-RECOVERY', severity: 'warning', seen: 'timed out' },
  ]);
});

describe('blocking findings', () => {
  test('blocks stopping or restarting a majority of controllers', () => {
    const two = plan({ operation: 'stop', aliases: ['controller1', 'controller2'] });
    expect(codes(two)).toEqual(['OPERATE-MAJORITY']);
    expect(codes(plan({ operation: 'stop', aliases: ['controller1'] }))).toEqual([]);
    expect(codes(plan({ operation: 'restart', aliases: ['controller1', 'controller2'] }))).toEqual([
      'OPERATE-MAJORITY',
    ]);
  });

  test('blocks stopping a second controller when one is already down, even in a rolling restart', () => {
    const facts = { controllersUp: ['controller1', 'controller2'] };
    expect(codes(plan({ operation: 'stop', aliases: ['controller1'] }, facts))).toEqual(['OPERATE-MAJORITY']);
    expect(codes(plan({ operation: 'rolling-restart', aliases: of('controller') }, facts))).toEqual([
      'OPERATE-MAJORITY',
    ]);
    expect(codes(plan({ operation: 'stop', aliases: ['controller3'] }, facts))).toEqual([]);
  });

  test('blocks a rolling restart that would wait for a controller that is down', () => {
    const facts = { controllersUp: ['controller1', 'controller2'] };
    for (const aliases of [of('datanode'), ['computenode1'], ['agent1', 'controller3']])
      expect(refusals(plan({ operation: 'rolling-restart', aliases }, facts))).toMatchObject([
        { rule: 'ROLLING-CONTROLLER-DOWN', message: { en: expect.stringContaining('controller3') } },
      ]);
    expect(codes(plan({ operation: 'rolling-restart', aliases: ['controller3'] }, facts))).toEqual([]);
    expect(codes(plan({ operation: 'restart', aliases: ['datanode1'] }, facts))).toEqual([]);
  });

  test('stopping the last replica of some data requires typed confirmation', () => {
    const lone = { count: 3, examples: ['/db/20240105'] };
    const one = plan({ operation: 'stop', aliases: ['datanode1'] }, { lone });
    const accepted = { rule: 'OPERATE-LAST-REPLICA', accept: 'word' };
    expect(refusals(one)).toMatchObject([{ ...accepted, alias: 'datanode1' }]);
    expect(one.plan.stages[0]?.steps[0]?.args).toMatchObject({ confirmed: true });
    const several = plan({ operation: 'stop', aliases: ['datanode1', 'datanode2'] }, { lone });
    expect(refusals(several)).toMatchObject([accepted]);
    expect(refusals(several)[0]?.alias).toBeUndefined();
  });

  test('starting a node whose agent is down offers to start the agent, and then starts it first', () => {
    const facts = { online: everything.filter((alias) => !['agent1', 'datanode1'].includes(alias)) };
    const input = { operation: 'start' as const, aliases: ['datanode1'] };
    expect(refusals(plan(input, facts))).toMatchObject([{ rule: 'OPERATE-AGENT-DOWN', fix: 'start-agents' }]);
    expect(stages(plan({ ...input, startAgents: true }, facts))).toEqual([
      'check',
      'agents',
      'agents-online',
      'nodes',
      'nodes-ready',
    ]);
    expect(codes(plan({ ...input, aliases: ['datanode1', 'agent1'] }, facts))).toEqual([]);
  });

  test('a restart starts the missing agent before it stops any node', () => {
    const facts = { online: everything.filter((alias) => alias !== 'agent1') };
    const restart = plan(
      { operation: 'restart', aliases: ['datanode1', 'agent2'], startAgents: true },
      facts,
    );
    expect(stages(restart).slice(0, 4)).toEqual([
      'check',
      'agents-first',
      'agents-online-first',
      'stop-nodes',
    ]);
    const keys = restart.plan.stages.flatMap(({ steps }) => steps.map(({ key }) => key));
    expect(new Set(keys).size).toBe(keys.length);
  });

  test('blocks starting data nodes without a leader, unless the controllers are started too', () => {
    const facts = { leader: null, controllersUp: ['controller1'], online: [] };
    expect(codes(plan({ operation: 'start', aliases: ['datanode1'] }, facts))).toEqual(['OPERATE-NO-LEADER']);
    const together = plan(
      { operation: 'start', aliases: [...of('controller'), ...of('agent'), 'datanode1'] },
      facts,
    );
    expect(codes(together)).toEqual([]);
  });

  test('blocks a rolling restart when no controller is up, but not during an election', () => {
    const facts = { leader: null, controllersUp: [], online: [] };
    const each = [{}, { aliases: of('controller') }, { aliases: ['datanode1'] }];
    for (const input of each)
      expect(codes(plan({ operation: 'rolling-restart', ...input }, facts))).toEqual(['OPERATE-NO-LEADER']);
    // Elections finish quickly.
    const election = { leader: null, online: [] };
    expect(codes(plan({ operation: 'rolling-restart' }, election))).toEqual([]);
  });

  test('blocks with the probe’s own finding when another cluster responds at a controller’s address', () => {
    const text = { en: 'It belongs to another cluster.', zh: '属于其他集群。' };
    const stranger = { rule: 'DDB-OTHER-NODE', severity: 'error', message: text, remedy: text } as const;
    const facts = { leader: null, controllersUp: [], online: [], stranger };
    for (const operation of ['start', 'restart', 'rolling-restart'] as const)
      expect(refusals(plan({ operation, aliases: ['datanode1'] }, facts))).toEqual([stranger]);
  });

  test('blocks an operation on a node that no longer exists', () => {
    const [gone] = refusals(plan({ operation: 'stop', aliases: ['datanode1', 'datanode9'] }));
    expect(gone).toMatchObject({
      rule: 'OPERATE-GONE',
      message: { en: 'The cluster has no node datanode9.' },
    });
  });
});

describe('notices', () => {
  const notices = ({ findings }: Decided) => findings.map(({ message }) => message.en).join('\n');

  test('warn that the leader will restart a stopped node, and give the delay', () => {
    const facts = { restart: { seconds: 60, level: 'OFFLINE' as const } };
    expect(notices(plan({ operation: 'stop', aliases: ['datanode1'] }, facts))).toContain(
      'restarts any stopped node after 60 s',
    );
    const crash = { restart: { seconds: 60, level: 'CRASH' as const } };
    expect(notices(plan({ operation: 'stop', aliases: ['datanode1'] }, crash))).toContain('stays stopped');
    expect(notices(plan({ operation: 'start', aliases: ['datanode1'] }, facts))).toBe('');
  });

  test('warn that a rolling restart waits for a recovery', () => {
    const facts = { chunks: { chunks: 8, incomplete: 2, recovering: 1 } };
    const input = { operation: 'rolling-restart' as const, aliases: ['computenode1'] };
    expect(notices(plan(input, facts))).toContain('2 of 8 chunks');
    expect(notices(plan(input, { chunks: { chunks: 8, incomplete: 0, recovering: 0 } }))).not.toContain(
      'chunks',
    );
  });
});

test.each<[OperateVerb, string[], string[]]>([
  ['restart', ['datanode1'], []],
  ['restart', ['datanode1', 'datanode2'], ['OPERATE-LAST-REPLICA']],
  ['stop', ['datanode1'], ['OPERATE-LAST-REPLICA']],
])('while datanode1 hangs with last replicas, a %s of %j asks about %j', (operation, aliases, expected) => {
  const hung = { condition: 'unresponsive', inContact: 'no' } as const;
  const nodes = sound.nodes.map((node) => (node.alias === 'datanode1' ? { ...node, ...hung } : node));
  expect(
    codes(plan({ operation, aliases }, { lone: { count: 4, examples: [] } }, { ...sound, nodes })),
  ).toEqual(expected);
});

describe('an unreachable host', () => {
  const { address } = sound.hosts[2];
  const off = withHostsAway(sound, [2]);
  const survivors = everything.filter((alias) => !alias.endsWith('3'));

  test.each<[OperateVerb, string[] | undefined, string]>([
    ['start', undefined, 'START-HOST-SKIPPED'],
    ['stop', undefined, 'STOP-HOST-SKIPPED'],
    ['stop', survivors, 'STOP-HOST-SKIPPED'],
    ['stop', everything, 'STOP-HOST-SKIPPED'],
  ])('is left out of a %s of %j only with a confirmation', (operation, aliases, rule) => {
    const result = plan({ operation, aliases }, {}, off);
    const asked = operation === 'start' ? { accept: 'read', routine: true } : { accept: 'answer' };
    expect(result.findings).toMatchObject([{ rule, host: address, ...asked }]);
    expect(keys(result)).toEqual([
      ...keys(plan({ operation })).filter((key) => !key.includes(address) && key !== 'await-leader'),
      'note-skipped',
    ]);
  });

  test('has its running nodes named', () => {
    const [{ message }] = plan({ operation: 'stop' }, {}, withHostsAway(sound, [2], 'no-ssh')).findings;
    expect(message.en).toContain('still running there: controller3');
  });

  test('blocks a start that can elect no leader, but not a stop', () => {
    const two = withHostsAway(sound, [1, 2]);
    expect(codes(plan({ operation: 'start' }, {}, two))).toEqual(['OPERATE-NO-ELECTION']);
    expect(codes(plan({ operation: 'stop' }, {}, two))).toEqual([]);
  });

  test('beside a host in maintenance leads to leaving that maintenance', () => {
    const state = structuredClone(off);
    state.hosts[1].maintenance = 'down';
    const maintained = [{ name: 'P2', aliases: everything.filter((alias) => alias.endsWith('2')) }];
    const result = plan({ operation: 'start' }, { maintained, controllersUp: ['controller1'] }, state);
    expect(codes(result)).toEqual(['HOST-IN-MAINTENANCE', 'OPERATE-NO-ELECTION']);
    for (const { remedy } of result.findings) expect(remedy?.en).toContain('maintenance leave');
  });
});
