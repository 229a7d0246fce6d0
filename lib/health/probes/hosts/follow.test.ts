import { beforeEach, expect, test, vi } from 'vitest';
import { expectations } from '@/lib/monitoring/last-known/planned-stops';
import { statusHub } from '@/lib/monitoring/status/hub';
import { probeAgain } from '../rounds';
import { Follower } from './follow';

vi.mock('@/lib/monitoring/outages/outages', () => ({ outagesOf: async () => [] }));
vi.mock('@/lib/monitoring/last-known/planned-stops', () => ({ expectations: vi.fn() }));
vi.mock('@/lib/monitoring/status/hub', () => ({ statusHub: vi.fn() }));
vi.mock('@/lib/operations/scaling/unfinished-change', () => ({
  findUnfinishedChange: async () => undefined,
}));
vi.mock('@/lib/operations/replicas/health/job', () => ({ checkAfterChange: async () => true }));
vi.mock('../removed-nodes', () => ({ dormantControllers: () => new Map() }));
vi.mock('../rounds', () => ({ probeAgain: vi.fn() }));
vi.mock('./links', () => ({ nodesInDoubt: () => [] }));
vi.mock('./sight', () => ({ sightHost: vi.fn() }));

let follower: Follower;
let nodes: { alias: string }[];

/** Returns whether this status starts a round of probes. `busy` is absent without a run. */
async function isProbed(changes: Record<string, object>, busy?: string[]): Promise<boolean> {
  for (const node of nodes) Object.assign(node, changes[node.alias]);
  vi.mocked(statusHub).mockReturnValue({ activeRuns: new Set(busy ? ['c'] : []) });
  vi.mocked(expectations).mockReturnValue({ busy: new Set(busy), stopped: new Set() });
  vi.mocked(probeAgain).mockClear();
  await Promise.all(follower.turn());
  return vi.mocked(probeAgain).mock.calls.length > 0;
}

beforeEach(async () => {
  nodes = ['a', 'b'].map((alias) => ({ alias, role: 'datanode', health: 'running', since: 1 }));
  const status = { clusterId: 'c', source: 'leader', leader: null, nodes };
  follower = new Follower({ status, inventory: { id: 'c', nodeArgs: new Map() } });
  await isProbed({});
});

test('a node that has restarted starts a round', async () => {
  expect(await isProbed({ a: { since: 2 } })).toBe(true);
  expect(await isProbed({})).toBe(false);
});

test('the nodes that a run restarts start a round only after the run', async () => {
  expect(await isProbed({ a: { health: 'stopped', since: 2 } }, ['a'])).toBe(false);
  expect(await isProbed({ a: { health: 'running', since: 3 } }, ['b'])).toBe(false);
  expect(await isProbed({ b: { since: 4 } }, [])).toBe(false);
  expect(await isProbed({})).toBe(true);
});

test('during a run, another node starts a round when it fails and when it returns', async () => {
  await isProbed({}, ['a']);
  expect(await isProbed({ b: { health: 'stopped', since: 2 } }, ['a'])).toBe(true);
  expect(await isProbed({ b: { health: 'starting', since: 3 } }, ['a'])).toBe(true);
  expect(await isProbed({ b: { health: 'running', since: 4 } }, ['a'])).toBe(true);
  expect(await isProbed({ b: { health: 'isolated', since: 5 } }, ['a'])).toBe(true);
});
