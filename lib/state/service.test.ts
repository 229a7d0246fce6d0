import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { hosts } from '@/lib/testing/hosts';
import { worstMoment } from './forecast';
import { soundState } from './layout';
import { headlineOf, serviceOf } from './service';
import { presentTolerance, toleranceWords } from './service-words';
import { withStarted, withStopped } from './transitions';
import type { ClusterState } from './types';

const subsets = <T>(items: T[]): T[][] =>
  items.reduce<T[][]>((all, item) => all.flatMap((each) => [each, [...each, item]]), [[]]);

const spec = defaultHaSpec(hosts(3));
const sound = soundState(spec);

/** Takes the host of each controller and data node. */
const layout = (
  controllers: number[],
  data: number[],
  controllerSettings: Record<string, string>,
): ClusterSpec => ({
  ...spec,
  controllerSettings,
  nodes: [
    ...controllers.map((host, n) => ({
      alias: `c${n}`,
      role: 'controller' as const,
      host: `h${host}`,
      port: 1,
    })),
    ...data.map((host, n) => ({
      alias: `d${n}`,
      role: 'datanode' as const,
      host: `h${host}`,
      port: 1,
      zone: `z${host % 2}`,
    })),
  ],
});

test('availability and tolerance agree with trying every chunk and every set of failed hosts', () => {
  const onHosts = (maxLength: number) => fc.array(fc.nat(4), { minLength: 1, maxLength });
  const cases = fc.record({
    controllers: fc.oneof(onHosts(5), fc.constant([0, 1, 2, 3, 4])),
    data: onHosts(7),
    factor: fc.integer({ min: 1, max: 3 }),
    apart: fc.boolean(),
    stopped: fc.subarray(['c0', 'c1', 'd0', 'd1', 'd2'], { maxLength: 2 }),
    picks: fc.option(fc.array(fc.nat(), { minLength: 1, maxLength: 3 })),
  });
  const property = fc.property(cases, ({ controllers, data, factor, apart, stopped, picks }) => {
    const own = layout(controllers, data, {
      dfsReplicationFactor: `${factor}`,
      dfsReplicaReliabilityLevel: apart ? '1' : '0',
    });
    const permitted = subsets(own.nodes.filter(({ role }) => role === 'datanode')).filter(
      (set) => set.length === factor && (!apart || new Set(set.map(({ host }) => host)).size === factor),
    );
    fc.pre(permitted.length > 0);
    const chunks = picks?.map((n) => permitted[n % permitted.length]) ?? permitted;
    const spare = (off: string[], writes: boolean): number | null => {
      const fatal = subsets(['h0', 'h1', 'h2', 'h3', 'h4']).filter((lost) => {
        const isUp = (node: { alias: string; host: string }) =>
          !lost.includes(node.host) && !off.includes(node.alias);
        const votes = own.nodes.filter((node) => node.role === 'controller' && isUp(node)).length;
        const reads = votes * 2 > controllers.length && chunks.every((holders) => holders.some(isUp));
        return !reads || (writes && !permitted.some((holders) => holders.every(isUp)));
      });
      const fewest = Math.min(...fatal.map(({ length }) => length));
      return fewest > 0 ? fewest - 1 : null;
    };
    const replicas = chunks.map((holders) => ({ holders: holders.map(({ alias }) => alias), chunks: 1 }));
    const service = serviceOf({ ...withStopped(soundState(own), stopped), ...(picks && { replicas }) });
    // Stopped data nodes miss the writes that the others take.
    const behind = service.writes === 'no' ? [] : stopped.filter((alias) => alias.startsWith('d'));
    const tolerance = {
      reads: spare(stopped, false),
      writes: spare(stopped, true),
      data: spare(behind, false) ?? 0,
    };
    expect(service.tolerance).toEqual(tolerance);
    expect([service.reads === 'yes', service.writes === 'yes']).toEqual([
      tolerance.reads !== null,
      tolerance.writes !== null,
    ]);
  });
  fc.assert(property, { numRuns: 1000 });
});

const unseen = (...aliases: string[]): ClusterState => ({
  ...sound,
  nodes: sound.nodes.map((node) => (aliases.includes(node.alias) ? { ...node, inContact: 'unknown' } : node)),
});
const unwritable = ({ hosts: [first, ...rest], ...state }: ClusterState): ClusterState => ({
  ...state,
  hosts: [{ ...first, unwritable: true }, ...rest],
  nodes: state.nodes.map((node) => ({ ...node, cannotStore: node.host === first.address })),
});
const zoned = soundState(
  layout([0], [0, 1, 2, 3], { 'z0.dfsReplicationFactor': '2', 'z1.dfsReplicationFactor': '2' }),
);
const unled = withStopped(sound, ['controller1', 'controller2']);

test.each<[string, ClusterState, string]>([
  ['no leader', { ...sound, leader: null }, 'Reads and writes fail.'],
  ['a regained majority', withStarted(unled, ['controller1']), 'Reads and writes work.'],
  ['one data node', withStopped(sound, ['datanode1', 'datanode2']), 'Some reads fail, and writes fail.'],
  ['an unseen minority', unseen('controller1', 'datanode1'), 'Reads and writes work.'],
  [
    'an unseen majority',
    unseen('controller1', 'controller2'),
    'Deck cannot tell whether reads and writes work.',
  ],
  [
    'a full disk with a replica of every chunk',
    unwritable(soundState(layout([1], [0, 1], { dfsReplicationFactor: '2' }))),
    'Reads work, but writes fail.',
  ],
  ['a read-only log', { ...unwritable(sound), nodes: sound.nodes }, 'Reads and writes work.'],
  ['a full disk', unwritable(sound), 'Reads work, but some writes fail.'],
  [
    'a full standalone server',
    unwritable(soundState(standaloneSpec(hosts(1)[0], 8848))),
    'Reads work, but writes fail.',
  ],
  [
    'a failed read',
    { ...sound, failing: { reads: { en: '', zh: '' } } },
    'Some reads fail, but writes work.',
  ],
  ['a lost zone', withStopped(zoned, ['d1', 'd3']), 'Reads and writes work.'],
  ['no whole zone', withStopped(zoned, ['d0', 'd1']), 'Reads work, but writes fail.'],
])('%s', (_, state, headline) => {
  expect(headlineOf(serviceOf(state)).en).toBe(headline);
});

test('an outage has no line about the next failure', () => {
  const outage = serviceOf(withStopped(sound, ['controller1', 'controller2']));
  expect(toleranceWords(outage)?.en).toContain('can lose data');
  expect(presentTolerance(outage)).toBeUndefined();
  expect(presentTolerance(serviceOf(sound))?.en).toContain('survive the loss of 1 host');
});

test('equal tolerances share their words', () => {
  expect(toleranceWords(serviceOf(withStopped(sound, ['controller1'])))?.en).toBe(
    'The loss of 1 host can stop reads and writes; that of 2 hosts can lose data.',
  );
});

test('follows a rolling restart of 1,000 nodes', () => {
  const large = layout([0, 1, 2], [...Array(1000).keys()], {});
  const steps = large.nodes.map(({ alias }) => ({ stops: [alias], starts: [alias] }));
  const worst = worstMoment(soundState(large), { steps, spec: large, replicates: false, reinstalled: [] });
  expect(worst).toMatchObject({ down: 1, service: { writes: 'yes', tolerance: { writes: 0 } } });
});

test('replicas that may be behind protect nothing', () => {
  const nodes = sound.nodes.map((node) => ({ ...node, catchingUp: node.alias === 'datanode1' }));
  for (const state of [{ ...sound, nodes }, withStopped(sound, ['datanode1'])])
    expect(serviceOf(state)).toEqual({
      reads: 'yes',
      writes: 'yes',
      tolerance: { writes: 0, reads: 0, data: 0 },
    });
});

test('writes need as many data nodes as the factor, even if the layout has fewer', () => {
  const stateOf = (data: number[], settings: Record<string, string>) =>
    soundState(layout([0], data, settings));
  const two = { dfsReplicationFactor: '2' };
  expect(serviceOf(stateOf([0], two))).toMatchObject({ reads: 'yes', writes: 'no' });
  expect(serviceOf(stateOf([0], { 'z0.dfsReplicationFactor': '2' })).writes).toBe('no');
  expect(serviceOf(stateOf([0, 0], { ...two, dfsReplicaReliabilityLevel: '1' })).writes).toBe('partial');
  expect(serviceOf(stateOf([0], {})).writes).toBe('yes');
  expect(serviceOf({ ...stateOf([0], two), unlistedHosts: ['h1'] }).writes).toBe('yes');
  const standalone = { ...standaloneSpec(hosts(1)[0], 8848), controllerSettings: two };
  expect(serviceOf(soundState(standalone)).writes).toBe('yes');
});
