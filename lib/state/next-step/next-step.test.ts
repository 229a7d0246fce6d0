import { describe, expect, test } from 'vitest';
import { observe } from '@/lib/testing/on-call/observe';
import { layouts } from '@/lib/testing/on-call/scenarios';
import { incidentsOf } from '../incidents';
import type { ClusterState, HostState, NodeState } from '../types';
import { nextStepOf } from '.';

/** By a node's alias or a host's address. */
type Changes = Record<string, Partial<NodeState & HostState>>;

const sound = observe({ ...layouts['HA on three hosts'], waited: true });
sound.nodes.push({ ...sound.nodes[0], alias: 'compute', role: 'computenode' });
const text = { en: 'It fails.', zh: '失败。' };
const down = { condition: 'down', inContact: 'no' } as const;
const coming = { ...down, restartsItself: true, since: sound.at };
const hung = { condition: 'unresponsive', inContact: 'no' } as const;
const broken = { ...down, startProblem: { message: text } };
const badDisk = { '10.0.0.2': { unwritable: true }, datanode2: { cannotStore: true } };

const stateWith = (changes: Changes, more: Partial<ClusterState> = {}): ClusterState => ({
  ...sound,
  hosts: sound.hosts.map((host) => ({ ...host, ...changes[host.address] })),
  nodes: sound.nodes.map((node) => ({ ...node, ...changes[node.alias] })),
  ...more,
});
const next = (...given: Parameters<typeof stateWith>) => nextStepOf(stateWith(...given), { spareHosts: [] });

function repeating(aliases: string[], hasExited: boolean): Partial<ClusterState> {
  const streak = {
    since: 0,
    failures: 3,
    failedAt: sound.at,
    longestMs: 9000,
    quietMs: 0,
    hasExited,
    exits: hasExited ? 3 : 0,
  };
  return { memory: { at: sound.at, nodes: aliases.map((alias) => ({ ...streak, alias })) } };
}

test.each<[string, Changes, Partial<ClusterState>]>([
  ['a failed disk', badDisk, {}],
  ['hung data nodes', { datanode2: hung, datanode3: hung }, {}],
  ['data nodes that cannot start', { datanode2: broken, datanode3: broken }, {}],
  ['failing queries', {}, { failing: { reads: text } }],
  ['lost chunks', {}, { replicas: [{ holders: [], chunks: 1 }] }],
])('no harmless fault takes the step from %s', (_name, outage, more) => {
  const other = { ...down, startProblem: { message: { en: 'Another reason.', zh: '其他原因。' } } };
  // A controller may be the cause, unless a data node is.
  for (const alias of ['compute', 'agent1', ...(outage.datanode2 ? ['controller3'] : [])])
    for (const fault of [down, coming, hung, other, { condition: 'slow' } as const])
      expect(next({ ...outage, [alias]: fault }, more)?.label, alias).toEqual(next(outage, more)?.label);
});

test('a harmless fault by itself still gets time to pass', () => {
  for (const fault of [
    coming,
    hung,
    { ...hung, inContact: 'unknown' },
    { ...down, condition: 'starting' },
  ] as const)
    expect(next({ compute: { ...fault, since: sound.at } })).toEqual({
      kind: 'wait',
      label: expect.anything(),
      why: expect.anything(),
    });
});

describe('a failed disk', () => {
  test('is checked for errors, and its node can be stopped', () => {
    expect(next(badDisk)).toMatchObject({
      why: { en: expect.stringContaining('disk errors before you remount') },
      otherwise: { operation: 'stop', input: { aliases: ['datanode2'] } },
    });
  });

  test.each<[string, Changes, Partial<ClusterState>]>([
    ['unknown replicas', {}, { replicas: undefined }],
    ['a last replica', {}, { replicas: [{ holders: ['datanode2'], chunks: 1 }] }],
    ['a peer that catches up', { datanode1: { catchingUp: true } }, {}],
    ['a peer without its chunks', { datanode1: { lacksChunks: true } }, {}],
    ['a peer that keeps crashing', {}, repeating(['datanode1'], true)],
    ['too few nodes', { datanode3: broken }, { replicas: [{ holders: ['datanode1'], chunks: 1 }] }],
    ['only a log on it', { datanode2: {} }, {}],
    ['a node that has been stopped', { datanode2: { ...down, condition: 'stopped', cannotStore: true } }, {}],
  ])('gets only its repair with %s', (_name, changes, more) => {
    const step = next({ ...badDisk, ...changes }, more);
    expect(step).toMatchObject({ task: 'repair-disk' });
    expect(step?.otherwise).toBeUndefined();
  });
});

describe('repeated failures', () => {
  const crashing = repeating(['datanode3'], true);

  test('have one step, whatever the node does at the moment', () => {
    for (const memory of [crashing, repeating(['datanode3'], false)]) {
      expect(next({}, memory)).toMatchObject({ task: 'find-cause', nodes: ['datanode3'] });
      for (const datanode3 of [coming, hung, { ...hung, since: sound.at }])
        expect(next({ datanode3, compute: coming }, memory)).toEqual(next({}, memory));
    }
  });

  test('do not lead to declaring a host lost', () => {
    const own = ['controller3', 'agent3', 'datanode3'];
    const changes: Changes = { '10.0.0.3': { access: 'unreachable', seenByPeers: 'no' } };
    for (const alias of own) changes[alias] = { condition: 'unknown', inContact: 'no' };
    expect(next(changes, repeating(own, false))).toEqual(next({}, repeating(own, false)));
  });

  test('displace no repair', () => {
    expect(next({ datanode3: coming, compute: broken }, crashing)).toMatchObject({ task: 'repair-node' });
    const replicas = [{ holders: ['datanode1'], chunks: 1 }];
    expect(next({}, { ...crashing, replicas })).toMatchObject({ operation: 'restore-replicas' });
    expect(next({ datanode3: down }, crashing)).toMatchObject({
      operation: 'start',
      why: { en: expect.stringContaining('out-of-memory') },
    });
  });
});

test('slowness gets a step only if nothing else does', () => {
  const slow = { datanode1: { condition: 'slow' } } as const;
  expect(next(slow)).toMatchObject({ task: 'find-cause', nodes: ['datanode1'] });
  expect(next({ ...slow, compute: { ...down, condition: 'stopped' } })).toMatchObject({ operation: 'start' });
});

test('a suspended node is not called busy', () => {
  for (const since of [sound.at, 0]) {
    const why = next({ datanode1: { ...hung, since, suspended: true } })?.why.en;
    expect(why).toContain('kill -CONT');
    expect(why).not.toContain('busy');
  }
});

test('a host that missed a licence gets it before its nodes are repaired by hand', () => {
  const input = { licenceId: 'new' };
  expect(
    next({ '10.0.0.3': { skipped: [{ operation: 'licence', input, at: 0 }] }, controller3: broken }),
  ).toMatchObject({ operation: 'licence', input, otherwise: { task: 'repair-node' } });
});

test('a rejected sudo password is named', () => {
  const changes: Changes = { '10.0.0.1': { access: 'no-ssh', accessError: 'SSH-SUDO-PASSWORD' } };
  expect(next(changes)).toMatchObject({ href: '/hosts#login', label: { en: expect.stringMatching(/sudo/) } });
  expect(incidentsOf(stateWith(changes))[0].title.en).toContain('sudo password');
});

test.each([
  ['SSH-UNREACHABLE', 'Resume the run'],
  ['CONFIG-CHANGED', 'Run it again'],
])('after a move has failed with %s, the next step is: %s', (errorCode, label) => {
  const run = {
    id: 'r1',
    kind: 'move-directory',
    status: 'failed',
    resumable: true,
    needsHosts: [],
    errorCode,
  };
  const exits = { repeat: { operation: 'move-directory', input: { alias: 'datanode1' } } };
  expect(next({}, { unfinished: [{ kind: 'run', title: text, run, holds: [], exits }] })?.label.en).toBe(
    label,
  );
});

test('a stopped cluster is started before its paused run is resumed', () => {
  const run = { id: 'r1', kind: 'rolling-restart', status: 'paused', resumable: true, needsHosts: [] };
  const unfinished = [{ kind: 'run', title: text, run, holds: [], exits: {} }];
  const stopped = sound.nodes.map(({ alias }) => [alias, { condition: 'stopped', inContact: 'no' }]);
  expect(next(Object.fromEntries(stopped), { unfinished, leader: undefined })).toMatchObject({
    operation: 'start',
  });
  expect(next({}, { unfinished })).toMatchObject({ action: 'resume' });
});

test('a rejected password comes before a start that needs it', () => {
  const rejected = { isLoginRejected: true };
  expect(next({ datanode2: down }, rejected)?.href).toMatch(/health#login$/);
  expect(next({ agent2: down }, rejected)).toMatchObject({ operation: 'start' });
  expect(next({}, rejected)).toBeNull();
});

test('a lost address is the next step even while the nodes seem to run', () => {
  expect(next({ '10.0.0.2': { lacksAddress: true } })).toMatchObject({ task: 'change-address' });
});

test('a silent host may have a new address, and advice about SSH names the address that Deck dials', () => {
  const gone = { condition: 'unknown', inContact: 'no' } as const;
  const off = { access: 'unreachable', seenByPeers: 'no' } as const;
  const silent = next({ '10.0.0.2': off, controller2: gone, agent2: gone, datanode2: gone });
  expect(silent?.why.targets).toContain('operation setup addresses');
  const noSsh = next({
    '10.0.0.2': { access: 'no-ssh', accessError: 'SSH-UNREACHABLE', sshAddress: '10.0.9.2' },
  });
  expect(noSsh?.label.en).toBe('Restore SSH access to 10.0.9.2');
  expect(noSsh?.why.en).not.toContain('10.0.0.2');
});

test.each([down, hung, coming])('a lost address replaces a start, restart or wait on its host', (fault) => {
  const lost = { '10.0.0.2': { lacksAddress: true } };
  const step = next({ ...lost, datanode2: fault });
  expect(step).toMatchObject({
    href: expect.stringMatching(/config\/setup\?address=10.0.0.2$/),
    hosts: ['10.0.0.2'],
  });
  expect(step?.otherwise).toBeUndefined();
  expect(next({ ...lost, datanode1: down })).toMatchObject({ kind: 'operation' });
});
