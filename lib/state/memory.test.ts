import { expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { refusalsOf } from './allowed';
import { effectOf } from './effect';
import { incidentsOf } from './incidents';
import { soundState } from './layout';
import { remember } from './memory';
import { serviceOf } from './service';
import type { ClusterState, NodeState } from './types';

const hosts = ['a', 'b', 'c'].map((address) => ({ address, cores: 4, memoryGb: 16 }));
const sound = { ...soundState(defaultHaSpec(hosts)), leader: 'controller1' };
const having = (pattern: RegExp, condition: NodeState['condition'], inContact = 'no') => ({
  nodes: sound.nodes.map((node) => (pattern.test(node.alias) ? { ...node, condition, inContact } : node)),
});
const stalled = having(/datanode[23]/, 'unresponsive');
const dead = having(/datanode3/, 'down');
const cutOff = {
  ...having(/3/, 'unknown'),
  hosts: sound.hosts.with(2, { id: 'c', address: 'c', access: 'unreachable', seenByPeers: 'no' }),
};
const failing = { failing: { reads: { en: 'why', zh: '原因' } } };

/** Seconds, what differs from a sound state, and the circumstances. */
type Phase = [number, object?, object?];
const times = (count: number, ...phases: Phase[]): Phase[] => Array(count).fill(phases).flat();

/** Returns a state for each second. */
function play(phases: Phase[], from: ClusterState = sound): ClusterState[] {
  let { at, memory } = from;
  return phases.flatMap(([seconds, change, given]) =>
    Array.from({ length: seconds }, () => {
      at += 1000;
      const state = { ...sound, at, ...change };
      memory = remember(memory, state, { busy: new Set(), isRepaired: false, ...given });
      return { ...state, memory };
    }),
  );
}
const end = (phases: Phase[], from?: ClusterState) => play(phases, from).at(-1) as ClusterState;
const summary = (state: ClusterState): string =>
  [effectOf(state).kind, ...incidentsOf(state).map(({ level, title }) => `${level}: ${title.en}`)].join(', ');

const STALLS = 'intermittent, critical: datanode2 and datanode3 are unstable and keep dropping out';
const CRASHES = 'redundancy-lost, warning: datanode3 keeps crashing';

test.each<[string, Phase, Phase, string]>([
  ['stalls of 12 s in 15', [12, stalled], [3], STALLS],
  ['stalls of a minute in three', [60, stalled], [120], STALLS],
  ['cuts of a host', [25, cutOff], [20], 'redundancy-lost, warning: c is unstable and keeps dropping out'],
  ['crashes after 20 s', [10, dead], [20], CRASHES],
  ['crashes during the start', [10, dead], [6, having(/datanode3/, 'starting')], CRASHES],
  ['failed probes', [24, failing], [60], 'intermittent, critical: Deck’s test queries fail repeatedly'],
  ['elections', [20, { leader: 'controller2' }], [20], 'none, warning: The leader keeps changing'],
])('%s are one steady incident, until five quiet minutes have passed', (_, bad, good, expected) => {
  const states = play([...times(2, bad, good), bad, [270]], end(times(2, bad, good)));
  const some = states.filter((_state, second) => second % 7 === 0);
  expect([...new Set(some.map(summary))]).toEqual([expected]);
  expect(summary(end([[31]], states.at(-1)))).toBe('none');
});

const unstable = end(times(3, [12, stalled], [3]));

test('between stalls, the headline stays true and no operation is refused', () => {
  expect(effectOf(unstable).headline.en).toBe('Reads and writes fail intermittently.');
  expect(refusalsOf(unstable, { operation: 'restart', input: {} })).toEqual([]);
});

test('a failure that lasts is an outage again, and a long one ends without a quiet period', () => {
  expect(summary(end([[31, stalled]], unstable))).toMatch(/^outage.*not responding$/);
  expect(summary(end([[310, stalled], [1]], unstable))).toBe('none');
});

test.each([-1, 1])('a jump of the clock (%i hour) is no quiet period', (hours) => {
  expect(summary(end([[5]], { ...unstable, at: unstable.at + hours * 3_600_000 }))).toBe(STALLS);
});

test('earlier outages are no effect of a later crash loop', () => {
  expect(summary(end([...times(2, [5, failing], [5]), ...times(3, [5, dead], [5])]))).toBe(CRASHES);
});

const unseen = {
  ...having(/./, 'unknown', 'unknown'),
  leader: undefined,
  hosts: sound.hosts.map((host) => ({ ...host, access: 'unreachable', seenByPeers: 'unknown' })),
};

test('silences that no node can confirm are one incident, which claims no outage', () => {
  const states = play(times(2, [25, unseen], [20]), end(times(2, [25, unseen], [20])));
  expect([...new Set(states.map(summary))]).toEqual([
    'unknown, warning: Deck keeps losing contact with 3 hosts',
  ]);
  expect(effectOf(states.at(-1) as ClusterState).headline.en).toBe(
    'Reads and writes may fail intermittently.',
  );
});

const busy = new Set(['datanode2', 'datanode3']);
const doubted = having(/datanode/, 'unresponsive', 'unknown');

test.each<[string, Phase[]]>([
  ['overdue replies', times(9, [8, doubted], [5])],
  ['one hang with gaps in the evidence', times(9, [8, stalled], [5, doubted])],
  ['planned restarts', times(9, [8, dead, { busy }], [5, {}, { busy }])],
  ['rare crashes', times(3, [8, dead], [301])],
  ['stalls before a restart by Deck', [...times(3, [12, stalled], [3]), [1, {}, { busy, isRepaired: true }]]],
])('%s leave nothing behind', (_, phases) => {
  expect(summary(end([...phases, [1]]))).toBe('none');
});

test('a start between two samples counts, and one after a seen crash does not count again', () => {
  const started = (s: number): Phase => [60, {}, { restartedAt: new Map([['datanode3', s * 1000]]) }];
  const twice = end([[10, dead], started(10), started(65)]);
  expect(summary(twice)).toBe('none');
  expect(summary(end([started(125)], twice))).toBe(CRASHES);
});

test('only three exits are a crash loop, however each was first noticed', () => {
  const hung: Phase = [10, having(/datanode3/, 'unresponsive')];
  expect(summary(end([[10, dead], [20], hung, [20], [10, dead], [20]]))).toBe(
    'redundancy-lost, warning: datanode3 is unstable and keeps dropping out',
  );
  expect(summary(end(times(3, hung, [10, dead], [20])))).toBe(CRASHES);
});

test.each([100, 280, 450])('three leaders that stall in turn, %i s apart, are an incident', (gap) => {
  const turn = (from: number, to: number): Phase[] => [
    [20, { ...having(new RegExp(`controller${from}`), 'unresponsive'), leader: null }],
    [1, { leader: `controller${to}` }],
  ];
  const twice = end([[1], ...turn(1, 2), [gap, { leader: 'controller2' }], ...turn(2, 3)]);
  expect(summary(twice)).toBe('none');
  const thrice = end([[60, { leader: 'controller3' }], ...turn(3, 1)], twice);
  expect(summary(thrice)).toBe('intermittent, critical: The leader keeps changing');
  expect(summary(end([[301]], thrice))).toBe('none');
});

test('a node that keeps crashing counts against the loss of a host, while it runs too', () => {
  const tolerance = (count: number) => serviceOf(end(times(count, [10, dead], [20]))).tolerance;
  expect(tolerance(2)).toEqual({ reads: 1, writes: 1, data: 1 });
  expect(tolerance(3)).toEqual({ reads: 0, writes: 0, data: 1 });
});
