import { expect, test, vi } from 'vitest';
import { observeNodes } from './observe-nodes';

vi.mock('@/lib/cluster/records/layout', async (original) => ({
  ...(await original<object>()),
  controllersOf: () => [],
  nodesIn: () => ['listed', 'unlisted', 'dead'].map((alias) => ({ alias, hostId: 'h1' })),
}));
vi.mock('@/lib/cluster/records/resolve-cluster', () => ({
  resolveCluster: async () => ({ installations: [{ hostId: 'h1', watchedOnly: true }] }),
}));
vi.mock('@/lib/runs/registry', () => ({ effectsOf: () => ({ stops: [], starts: [] }) }));
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({
  askControllers: async () => ({
    leader: { alias: 'ctl2' },
    nodes: ['listed', 'unlisted', 'dead'].map((alias) => ({ alias, online: alias === 'listed' })),
  }),
}));
vi.mock('@/lib/cluster/installations/process/node-watch', () => ({
  answers: async ({ alias }: { alias: string }) => alias === 'unlisted',
}));

test('a node without SSH access counts as running if it responds before a new leader has heard from it', async () => {
  const plan = { stages: [{ steps: [{ key: 'stop', args: {} }] }] };
  const seen = await observeNodes({ clusterId: 'c1', plan } as never);
  expect([...seen.running.keys()].sort()).toEqual(['listed', 'unlisted']);
  expect([...seen.unknown]).toEqual([]);
});
