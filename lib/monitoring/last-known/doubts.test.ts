// What Deck must not claim while its sources disagree or lag.
import { expect, test } from 'vitest';
import { incidentsOf } from '@/lib/state/incidents';
import { serviceOf } from '@/lib/state/service';
import { withStopped } from '@/lib/state/transitions';
import { now, observe, why } from '@/lib/testing/status/observe';

const led = { online: 'abc', leader: true };
const later = now + 90_000;

test('a data node that sends heartbeats but answers nothing leaves reads and writes in doubt', () => {
  const mute = { ...led, before: observe(led).status, calls: { datanode1: 'hung' } } as const;
  const state = observe({ ...mute, now: later });
  expect(serviceOf(state)).toMatchObject({ reads: 'unknown', writes: 'unknown' });
  expect(serviceOf(withStopped(state, ['datanode1'])).writes).toBe('yes');
  expect(serviceOf(observe({ ...mute, now: later, online: 'bc' })).writes).toBe('yes');
});

test('ports that open again before any node has replied show no outage', () => {
  const before = observe({ ports: { a: 'silent', b: 'silent', c: 'silent' } }).status;
  const calls = Object.fromEntries(before.nodes.map(({ alias }) => [alias, 'late' as const]));
  expect(serviceOf(observe({ before, calls }))).toMatchObject({ reads: 'unknown', writes: 'unknown' });
});

test('a node that has run since a reboot is not waited for as one that is not back', () => {
  const causes = (startedAt: number): string[] =>
    incidentsOf(
      observe({
        ...led,
        ports: { datanode1: 'refuses' },
        boots: [{ hostId: 'a', at: now - 100_000, unplanned: true }] as never,
        startedAt: new Map([['datanode1', startedAt]]),
      }),
    ).map(({ title }) => title.en);
  expect(causes(now - 200_000)).toEqual(['a rebooted; datanode1 is not back']);
  expect(causes(now - 90_000)).toEqual(['datanode1 is down', 'a rebooted']);
});

test('fault tolerance is unknown while the check of a returned node’s replicas is overdue', () => {
  const before = observe({ ...led, ports: { datanode1: 'refuses' } }).status;
  const tolerance = (at: number, checkedAt: number) =>
    serviceOf(observe({ ...led, before, now: at, replicaCheck: { at: checkedAt, isSettled: true } }))
      .tolerance.data;
  expect([tolerance(now, 1), tolerance(later, 1), tolerance(later, later)]).toEqual([0, null, 1]);
});

test('a compute node that returns no query says nothing about the data nodes', () => {
  const state = observe(led);
  const stalled = { ...state.nodes[0], alias: 'n1', role: 'computenode', stallsQueries: true } as const;
  const both = { ...state, nodes: [...state.nodes, stalled] };
  expect(serviceOf(both).reads).toBe('yes');
  expect(incidentsOf(both)).toMatchObject([{ cause: 'queries-stalled', level: 'warning' }]);
});

test('all writes fail if the only chunks that are left have a replica on a full disk', () => {
  const writes = (...groups: string[][]) =>
    serviceOf(
      observe({
        ...led,
        ports: { datanode1: 'refuses' },
        readiness: new Map([['datanode2', { at: now, cannotStore: true, problem: { message: why } }]]),
        replicas: groups.map((holders) => ({ holders, chunks: 1 })),
      }),
    ).writes;
  expect(writes(['datanode1', 'datanode2'], ['datanode2', 'datanode3'])).toBe('no');
  expect(writes(['datanode1', 'datanode3'], ['datanode2', 'datanode3'])).toBe('partial');
});
