import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { hosts } from '@/lib/testing/hosts';
import { besideRefusals, refusalsOf, resumeRefusals, skippedHosts } from './allowed';
import { soundState } from './layout';
import { operationTable, type UnfinishedKind } from './operation-table';
import { requireCapability } from './refusals/layout';
import { withStopped } from './transitions';
import type { ClusterState, HostState, StoppedRun, Unfinished } from './types';
import { waysOn } from './ways-on';

const sound = soundState(defaultHaSpec(hosts(3)));
const addresses = sound.hosts.map(({ address }) => address);
const aliases = sound.nodes.map(({ alias }) => alias);
const on = (at: number): string[] =>
  sound.nodes.flatMap(({ alias, host }) => (host === addresses[at] ? alias : []));
const title = { en: 'Work', zh: '任务' };
const dead = { access: 'unreachable', seenByPeers: 'no' } as const;

const withHost = (state: ClusterState, at: number, change: Partial<HostState>): ClusterState => ({
  ...withStopped(state, on(at)),
  hosts: state.hosts.with(at, { ...state.hosts[at], ...change }),
});
const during = (kind: UnfinishedKind, more: Partial<Unfinished> = {}, state = sound): ClusterState => ({
  ...state,
  unfinished: [{ kind, title, holds: aliases, exits: {}, ...more }],
});
const request = (operation: string, input = {}) => ({ operation, input });
const codes = (state: ClusterState, operation: string, input = {}): string[] =>
  refusalsOf(state, { operation, input }).map(({ rule }) => rule);
const failed = (kind: StoppedRun['kind']): StoppedRun => ({
  id: 'r',
  kind,
  status: 'failed',
  resumable: true,
  needsHosts: addresses,
  startsOn: addresses,
});

test('a sound cluster allows everything that its layout supports', () => {
  const refused = (state: ClusterState) =>
    Object.keys(operationTable).filter((name) => codes(state, name).length > 0);
  expect(refused(sound)).toEqual(['server-move-backup']);
  expect(refused(soundState(standaloneSpec(hosts(1)[0], 8848)))).toEqual([
    'rolling-restart',
    'move-finalize',
    'restore-replicas',
    'repair-replicas',
    'rebalance',
  ]);
});

test.each<[UnfinishedKind, string]>([
  ['upgrade', 'UPGRADE-UNFINISHED'],
  ['rollback', 'UPGRADE-UNFINISHED'],
  ['node-change', 'SETUP-SWITCHED'],
  ['rehearsal', 'SETUP-SWITCHED'],
  ['restore', 'RESTORE-UNFINISHED'],
  ['recovery', 'RECOVERY-UNFINISHED'],
])(
  'an unfinished %s refuses starts and backups, but not a stop or the end of a maintenance',
  (kind, code) => {
    const state = withHost(during(kind), 0, { maintenance: 'down' });
    for (const name of ['start', 'restart', 'backup']) expect(codes(state, name)).toEqual([code]);
    for (const name of ['stop', 'maintenance-leave', 'declare-lost', 'destroy'])
      expect(codes(state, name, { host: addresses[0] })).toEqual([]);
  },
);

test('an unfinished rebuild holds only the nodes of its host, even if there is no plan to look at', () => {
  const state = during('rebuild', {
    holds: on(2),
    exits: { repeat: request('rebuild-host', { host: addresses[2] }) },
  });
  expect(codes(state, 'start')).toEqual(['REBUILD-UNFINISHED']);
  expect(codes(state, 'start', { aliases: on(0) })).toEqual([]);
  expect(codes(withHost(state, 2, dead), 'setup', { remove: on(2) })).toEqual([]);
});

test('an operation either skips an unreachable host or is refused', () => {
  const state = withHost(sound, 2, dead);
  for (const name of ['start', 'stop', 'backup', 'licence']) {
    expect(codes(state, name)).toEqual([]);
    expect(skippedHosts(state, request(name))).toEqual([state.hosts[2]]);
  }
  const lost = withHost(state, 2, { declaredLost: true });
  for (const name of ['restart', 'restore', 'upgrade', 'upgrade-rollback'])
    expect(codes(lost, name)).toEqual(['SSH-UNREACHABLE']);
  expect(codes(state, 'restart', { aliases: ['datanode1'] })).toEqual([]);
});

test('with one host in maintenance and one dead, refusals lead to leaving the maintenance', () => {
  const state = withHost(withHost(sound, 0, dead), 1, { maintenance: 'down' });
  for (const name of ['start', 'table-backup'])
    expect(refusalsOf(state, request(name))[0].remedy?.en).toContain('leave maintenance');
  expect(codes(state, 'maintenance-leave', { host: addresses[1] })).toEqual([]);
});

test('after a host died in a restart, the way on is a start and not a resume', () => {
  const state = during('run', { holds: [], run: failed('restart') }, withStopped(sound, aliases));
  expect(waysOn(state, state.unfinished[0])).toEqual({ canResume: true, operations: [] });
  expect(waysOn(withHost(state, 1, dead), state.unfinished[0])).toMatchObject({
    canResume: false,
    obstacle: { host: addresses[1] },
    operations: [{ operation: 'start' }],
  });
});

test('after a host died in an upgrade, only closing it is offered', () => {
  const exits = {
    finish: request('continue-upgrade'),
    revert: request('upgrade-rollback'),
    close: request('upgrade-end'),
  };
  const state = withHost(during('upgrade', { run: failed('upgrade'), exits }), 1, dead);
  expect(waysOn(state, state.unfinished[0])).toMatchObject({ canResume: false, operations: [exits.close] });
  const remedy = refusalsOf(state, request('start'))[0].remedy?.en;
  expect(remedy).toContain('Close upgrade');
  expect(remedy).not.toMatch(/resume|continue|roll back/i);
});

test('only a start may run beside a backup of tables', () => {
  const state: ClusterState = {
    ...sound,
    activeRun: { id: 'r', kind: 'table-backup', title, background: true },
  };
  expect(['start', 'stop', 'rebalance'].map((name) => codes(state, name))).toEqual([
    [],
    ['RUN-ACTIVE'],
    ['RUN-ACTIVE'],
  ]);
});

test('a node that a long run holds cannot be started beside it', () => {
  const state = { ...sound, activeRun: { title, holds: on(0) } } as ClusterState;
  const start = (at: number) => besideRefusals(state, request('start', { aliases: on(at) }));
  expect(start(0)).toMatchObject([{ rule: 'RUN-ACTIVE', severity: 'error' }]);
  expect(start(1)).toEqual([]);
});

test('a layout is refused what it is not capable of', () => {
  const spec = defaultHaSpec(hosts(3));
  requireCapability(spec, 'scaling');
  expect(() => requireCapability(spec, 'moveToCluster')).toThrow(
    expect.objectContaining({ code: 'LAYOUT-UNSUPPORTED' }),
  );
});

const standalone = soundState(standaloneSpec(hosts(1)[0], 8848));
const emptied = withHost(sound, 0, { emptied: true });
const pausedUpgrade = during('upgrade', { run: { ...failed('upgrade'), status: 'paused' } });

test.each([
  ['LAYOUT-UNSUPPORTED', 'a move of a cluster', () => refusalsOf(sound, request('server-move-backup'))],
  ['LAYOUT-UNSUPPORTED', 'rebalancing one server', () => refusalsOf(standalone, request('rebalance'))],
  [
    'CONTAINER-NOT-YET',
    'a plugin in containers',
    () => refusalsOf({ ...sound, containerized: true }, request('install-plugin')),
  ],
  ['UPGRADE-END-STATE', 'closing a paused upgrade', () => refusalsOf(pausedUpgrade, request('upgrade-end'))],
  ['HOST-EMPTIED', 'resuming a start on an emptied host', () => resumeRefusals(emptied, failed('start'))],
  ['CLUSTER-DESTROYED', 'resuming after a destroy', () => resumeRefusals(during('destroy'), failed('start'))],
  [
    'RUN-NOT-RESUMABLE',
    'resuming an outdated plan',
    () => resumeRefusals(sound, { ...failed('start'), resumable: false }),
  ],
])('%s forbids %s', (code, _, refusals) => {
  expect(
    refusals()
      .filter(forbids)
      .map(({ rule }) => rule),
  ).toContain(code);
});
