import { expect, test } from 'vitest';
import { checks } from '@/lib/alerts/checks/list';
import { type ChunkToRepair, isAsReviewed, targetOf } from '@/lib/operations/replicas/repair-target';
import { diagnose, repairsOf, type Snapshot, STUCK_MS } from './diagnose';
import { confirm, isOutdated } from './summary';
import type { Problem } from './types';

interface Copy {
  /** The version in the leader's list; null if it is not listed. */
  listed?: number | null;
  /** The version on the node; null if the node does not have it. */
  local?: number | null;
  corrupted?: boolean;
  state?: number;
  rows?: number;
}

interface More {
  version?: number;
  state?: string;
  offline?: string[];
  unknown?: string[];
  readOnly?: boolean;
}

/** One chunk of a cluster with two replicas on the hosts a, b and c. The node a2 shares a host with a. */
function snapshot(
  copies: Record<string, Copy>,
  { version = 5, state = 'COMPLETE', offline = [], unknown = [], readOnly = false }: More = {},
): Snapshot {
  const replicas = Object.entries(copies).flatMap(([alias, { listed = version, corrupted = false }]) =>
    listed === null ? [] : [{ alias, version: listed, corrupted }],
  );
  const nodes = ['a', 'a2', 'b', 'c']
    .filter((alias) => !offline.includes(alias))
    .map((alias) => {
      const {
        listed,
        local = listed ?? version,
        state: own = 0,
        rows = 10,
      } = copies[alias] ?? { local: null };
      const chunks = new Map(local === null ? [] : [['x', { version: local, state: own, path: '/x' }]]);
      return [alias, { chunks, tablets: new Map([['x', { tables: ['t'], rows, bytes: 0 }]]) }] as const;
    });
  const groups = [['a', 'a2'], ['b'], ['c']].map((group) =>
    group.map((alias) => ({ alias, host: alias.charAt(0) })),
  );
  const chunks = [{ id: 'x', path: '/db/1/t', version, state, replicas, readOnly, updated: '' }];
  return { chunks, nodes: new Map(nodes), offline, unknown, placements: [{ copies: 2, groups }] };
}

const twice = (first: Snapshot, second = first) => confirm(diagnose(first), diagnose(second), [], 0);

test.each<[string, Record<string, Copy>, string]>([
  ['corrupted', { a: { corrupted: true }, b: {} }, 'recopy'],
  ['corrupted', { a: { corrupted: true }, b: { corrupted: true } }, ''],
  ['stale', { a: { listed: 4 }, b: {} }, 'report recopy'],
  ['stale', { a: { local: 4 }, b: {} }, 'report recopy'],
  ['behind', { a: { listed: 4 }, b: { listed: 3 } }, 'report lower-version'],
  ['ahead', { a: { listed: 6 }, b: { listed: 6 } }, 'report adopt'],
  ['different', { a: { rows: 9 }, b: {} }, 'recopy'],
  ['missing', { a: {} }, 'copy'],
  ['missing', { a: {}, a2: {} }, 'copy'],
  ['missing', { a: {}, removed: {} }, 'copy'],
  ['missing', { a: {}, b: { listed: null } }, 'report copy'],
  ['missing', { a: {}, b: { local: null } }, 'report recopy'],
  ['missing', { a: { listed: null } }, 'report'],
  ['stale', { a: { listed: 4 }, b: { state: 3 } }, 'report'],
  ['stale', { a: { listed: 4 }, b: { state: 4 } }, 'report'],
  ['corrupted', { a: { corrupted: true }, b: { state: 3 } }, 'report'],
  ['missing', { a: { state: 3 } }, 'report'],
  ['stuck', { a: { state: 3 }, b: {} }, 'report'],
  ['lost', { a: { local: null } }, 'report forget'],
])('%s: %j offers “%s”', (kind, copies, repairs) => {
  const { problems } = twice(snapshot(copies));
  expect(problems.map((problem) => [problem.kind, repairsOf(problem).join(' ')])).toEqual([[kind, repairs]]);
});

test.each<[string, Record<string, Copy>, string]>([
  ['lost', {}, 'report forget'],
  ['missing', { a: {} }, ''],
  ['missing', { a: {}, b: { local: null } }, 'report'],
  ['stale', { a: { listed: 4 }, b: {} }, 'report'],
  ['corrupted', { a: { corrupted: true }, b: {} }, ''],
  ['ahead', { a: { listed: 6 }, b: {} }, 'report'],
])('a cold chunk that is %s (%j) awaits no recovery, and offers “%s”', (kind, copies, repairs) => {
  const { problems, cold, recovering } = twice(snapshot(copies, { readOnly: true, state: 'RECOVERING' }));
  expect(problems.map((problem) => [problem.kind, repairsOf(problem).join(' ')])).toEqual([[kind, repairs]]);
  expect({ cold, recovering }).toEqual({ cold: { [kind]: 1 }, recovering: 0 });
});

test.each<[string, Snapshot, Snapshot?]>([
  ['a healthy chunk', snapshot({ a: {}, b: {} })],
  [
    'a commit that has reached only some nodes',
    snapshot({ a: { listed: 4, state: 1 }, b: { local: 6, state: 2 } }, { state: 'CONSTRUCTING' }),
  ],
  ['the first write to a new chunk', snapshot({}, { version: 0, state: 'CONSTRUCTING' })],
  [
    'writes between the questions to the leader and to the nodes',
    snapshot({ a: { local: 6 }, b: { local: 7 } }),
    snapshot({ a: { local: 10 }, b: { local: 11 } }, { version: 9 }),
  ],
  [
    'a difference that is gone at the second check',
    snapshot({ a: { rows: 9 }, b: {} }),
    snapshot({ a: {}, b: {} }),
  ],
  ['replicas on stopped nodes, listed or not', snapshot({ a: { listed: 3 } }, { offline: ['a', 'b'] })],
  ['a chunk on nodes that were added outside Deck', snapshot({ d: {}, e: {} }, { unknown: ['d', 'e'] })],
  ['a chunk with one replica on such a node', snapshot({ a: {}, d: {} }, { unknown: ['d'] })],
  ['a chunk that such a node may hold unlisted', snapshot({}, { unknown: ['d'] })],
  ['a cold chunk with all its replicas', snapshot({ a: {}, b: {} }, { readOnly: true })],
  [
    'a chunk that is being copied',
    { ...snapshot({ a: {} }, { readOnly: true }), inTransfer: new Set(['x']) },
  ],
])('%s is not reported as a problem', (_, first, second) => {
  expect(twice(first, second).counts).toEqual({});
});

test('a recopy keeps a replica in its final state, and stops if that replica enters a recovery', () => {
  const seen = (state: number) =>
    diagnose(snapshot({ a: { listed: 4 }, b: { state: 3 }, c: { state } }))[0] as Problem;
  const target = targetOf(seen(0), { repair: 'recopy', placements: [], full: [] }) as ChunkToRepair;
  expect(target).toMatchObject({ keep: 'c', nodes: ['a'] });
  expect([0, 3, 4].map((state) => isAsReviewed(target, seen(state), 'recopy'))).toEqual([true, false, false]);
});

test('a recopy never keeps another replica than the one that the user chose', () => {
  const problem = diagnose(snapshot({ a: { listed: 4 }, b: {} }))[0] as Problem;
  const kept = (keep: string) =>
    targetOf(problem, { repair: 'recopy', keep, placements: [], full: [] })?.keep;
  expect([kept('a'), kept('b')]).toEqual([undefined, 'b']);
});

test('nodes are measured again after the first load, and when the number of chunks has doubled or halved', () => {
  const after = (bytes: number, chunks: number) =>
    isOutdated({ nodes: [{ alias: 'a', bytes }], comparedChunks: 10 }, chunks);
  expect([after(0, 10), after(0, 11), after(5, 11), after(5, 21), after(5, 4)]).toEqual([
    false,
    true,
    false,
    true,
    true,
  ]);
});

test('continuous writes do not hide a stale replica', () => {
  const at = (version: number) => snapshot({ a: { listed: 2 }, b: { local: version + 1 } }, { version });
  expect(twice(at(5), at(9)).counts).toEqual({ stale: 1 });
});

test('a transaction is stuck after half an hour at the same version', () => {
  const at = (version: number) =>
    diagnose(snapshot({ a: { state: 1 }, b: { state: 1 } }, { version, state: 'CONSTRUCTING' }));
  const { watched } = confirm(at(5), at(5), [], 0);
  expect(confirm(at(5), at(5), watched, STUCK_MS - 1).counts).toEqual({});
  expect(confirm(at(5), at(5), watched, STUCK_MS).counts).toEqual({ stuck: 1 });
  expect(confirm(at(6), at(6), watched, STUCK_MS).counts).toEqual({});
});

test('the alert waits for DolphinDB’s own recovery, is critical without a good replica, and clears only after a complete check', () => {
  const base = { chunks: 1, nodes: [], offline: [] };
  const stale = diagnose(snapshot({ a: { listed: 4 }, b: {} }, { state: 'RECOVERING' }));
  const early = confirm(stale, stale, [], 0);
  const observeReplicas = (replicas: object) => checks['replica-damaged'].judge({ facts: { replicas } });
  expect(observeReplicas({ ...base, ...early })).toMatchObject([{ state: 'between' }]);
  const [late] = observeReplicas({ ...base, ...confirm(stale, stale, early.problems, STUCK_MS) });
  expect([late?.state, late?.severity]).toEqual(['bad', undefined]);
  expect(observeReplicas({ ...base, ...twice(snapshot({})) })).toMatchObject([
    { state: 'bad', severity: 'critical' },
  ]);
  const healthy = { ...base, ...twice(snapshot({ a: {}, b: {} })) };
  expect(observeReplicas(healthy)).toMatchObject([{ state: 'good' }]);
  expect(observeReplicas({ ...healthy, offline: ['a'] })).toMatchObject([{ state: 'between' }]);
  expect(observeReplicas({ ...healthy, unknown: ['d'] })).toMatchObject([{ state: 'between' }]);
  expect(observeReplicas({ ...healthy, failure: { en: '', zh: '' } })).toEqual([]);
});
