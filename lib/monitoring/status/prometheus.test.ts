import { afterEach, expect, test, vi } from 'vitest';
import { statusHub } from './hub';
import { metricsText } from './prometheus';

vi.mock('@/lib/cluster/records/probe-notes', () => ({
  probeNote: async () => [{ alias: 'd1', expires: '2001-01-01' }],
}));

afterEach(() => void statusHub().pollers.delete('c'));

test('only metrics that apply to a node are exported, under both the legacy and the conventional names', async () => {
  const figures = {
    connectionNum: 77,
    maxConnections: 32,
    cpuUsage: 50,
    diskCapacity: 0,
    diskFreeSpaceRatio: 0,
  };
  const node = (role: string, more = {}) => ({
    alias: role,
    role,
    health: 'running',
    isLeader: null,
    figures,
    ...more,
  });
  const nodes = [
    node('agent'),
    node('controller'),
    node('computenode', { health: 'stopped' }),
    node('datanode', { figures: { ...figures, diskCapacity: 9 } }),
  ];
  const status = { at: Date.now(), nodes, quorum: { alive: 2, total: 3 } };
  statusHub().pollers.set('c', { name: 'c', status } as never);
  const text = await metricsText();
  const rolesOf = (name: string) =>
    [...text.matchAll(new RegExp(`^dolphindb_node_${name}\\{.*role="(\\w+)"`, 'gm'))].map(([, role]) => role);
  expect(rolesOf('disk_free_space_ratio')).toEqual(['datanode']);
  expect(rolesOf('connection_num')).toEqual(['controller', 'datanode']);
  expect(rolesOf('up')).toHaveLength(4);
  for (const line of [
    /cpu_usage_percent\{.*\} 50$/m,
    /cpu_usage_ratio\{.*\} 0\.5$/m,
    /quorum_members\{.*\} 3$/m,
  ])
    expect(text).toMatch(line);
});

test('the licence that ends first counts, whichever node has it', async () => {
  const nodes = [{ alias: 'd1', role: 'datanode', health: 'running', isLeader: null, figures: {} }];
  statusHub().pollers.set('c', {
    name: 'c',
    status: { at: 0, nodes, licenceExpires: '2999-01-01' },
  } as never);
  expect(await metricsText()).toMatch(/licence_days_left\{cluster="c"\} -\d+$/m);
});
