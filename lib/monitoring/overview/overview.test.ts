import { describe, expect, it } from 'vitest';
import type { NodeStatus, StatusSummary } from '@/lib/monitoring/status/types';
import { quorumMargin } from '@/lib/state/condition';
import { nodeStatus } from '@/lib/testing/alerts/scene';
import { goesAsPlanned, isStale, isStartable, leaderChange } from './cluster-state';
import { figureOf, nodeColumns, offeredColumns } from './columns';
import { filterNodes, keepOrder, nextSort, sortNodes } from './rows';

const node: typeof nodeStatus = (alias, more) => nodeStatus(alias, { port: 8802, agent: 'agent1', ...more });
const aliases = (nodes: NodeStatus[]) => nodes.map(({ alias }) => alias);
const all = { text: '', roles: ['datanode', 'controller', 'agent'] as const, state: 'all' as const };

describe('columns', () => {
  it('are in the same order as DolphinDB’s', () => {
    const order = nodeColumns.map(({ id }) => id);
    const vendor =
      'name mode zone isLeader state connectionNum memoryUsed memoryAlloc cpuUsage avgLoad medLast10QueryTime maxLast10QueryTime medLast100QueryTime maxLast100QueryTime maxRunningQueryTime runningJobs queuedJobs runningTasks queuedTasks jobLoad diskCapacity diskFreeSpace diskFreeSpaceRatio diskWriteRate diskReadRate lastMinuteWriteVolume lastMinuteReadVolume workerNum maxConnections maxMemSize networkSendRate networkRecvRate lastMinuteNetworkSend lastMinuteNetworkRecv lastMsgLatency cumMsgLatency'.split(
        ' ',
      );
    expect(order.filter((id) => vendor.includes(id))).toEqual(vendor);
  });
  it('are empty for metrics that do not apply: controller disks, stopped nodes and agent connections', () => {
    const disk = { diskCapacity: 0, diskFreeSpace: 0, diskFreeSpaceRatio: 0 };
    expect(figureOf(node('c', { role: 'controller', figures: disk }), 'diskFreeSpaceRatio')).toBeUndefined();
    const full = { diskCapacity: 100, diskFreeSpace: 0 };
    expect(figureOf(node('d', { figures: full }), 'diskFreeSpace')).toBe(0);
    expect(
      figureOf(node('d', { health: 'stopped', figures: { memoryUsed: 0 } }), 'memoryUsed'),
    ).toBeUndefined();
    const agent = node('a', { role: 'agent', figures: { connectionNum: 77, workerNum: 4 } });
    expect([figureOf(agent, 'connectionNum'), figureOf(agent, 'workerNum')]).toEqual([undefined, 4]);
  });
  it('are omitted and listed as unavailable when no node reports them', () => {
    const { offered, lacking } = offeredColumns([node('d', { figures: { memoryUsed: 1 } }), node('e')]);
    expect(offered.map(({ id }) => id)).toEqual(['name', 'site', 'mode', 'state', 'serverLog', 'memoryUsed']);
    expect(lacking.map(({ id }) => id)).toContain('cpuUsage');
    expect(offeredColumns([node('d')]).lacking).toEqual([]);
  });
});

describe('rows', () => {
  const nodes = [
    node('dn10', { figures: { memoryUsed: '9007199254740993' } }),
    node('dn2', { figures: { memoryUsed: '9007199254740992' }, health: 'stopped' }),
    node('dn1', { figures: { memoryUsed: 5.5 }, host: '10.0.0.81' }),
    node('c1', { role: 'controller', port: 8800 }),
    node('agent1', { role: 'agent' }),
  ];
  it('are sorted with down nodes first, then by role and by alias in natural order', () => {
    expect(aliases(sortNodes(nodes))).toEqual(['dn2', 'c1', 'dn1', 'dn10', 'agent1']);
  });
  it('keep their order while it is frozen, and new rows come last', () => {
    expect(aliases(keepOrder(sortNodes(nodes), ['agent1', 'c1', 'dn10', 'gone']))).toEqual([
      'agent1',
      'c1',
      'dn10',
      'dn2',
      'dn1',
    ]);
  });
  it('without a value come last in both directions', () => {
    const rising = sortNodes(nodes, { column: 'memoryUsed', descending: false });
    expect(aliases(rising).slice(0, 2)).toEqual(['dn1', 'dn10']);
    const falling = sortNodes(nodes, { column: 'memoryUsed', descending: true });
    expect(aliases(falling)).toEqual(['dn10', 'dn1', 'c1', 'dn2', 'agent1']);
  });
  it('are compared exactly beyond 2^53', () => {
    const two = [
      node('a', { figures: { memoryUsed: '9007199254740993' } }),
      node('b', { figures: { memoryUsed: '9007199254740992' } }),
    ];
    expect(aliases(sortNodes(two, { column: 'memoryUsed', descending: false }))).toEqual(['b', 'a']);
  });
  it('are filtered by every word of the text, by role and by state', () => {
    expect(aliases(filterNodes(nodes, { ...all, roles: [...all.roles], text: 'dn 0.81' }))).toEqual(['dn1']);
    expect(aliases(filterNodes(nodes, { ...all, roles: ['controller'] }))).toEqual(['c1']);
    expect(aliases(filterNodes(nodes, { ...all, roles: [...all.roles], state: 'not-running' }))).toEqual([
      'dn2',
    ]);
    expect(aliases(filterNodes(nodes, { ...all, roles: [...all.roles], text: ':8800' }))).toEqual(['c1']);
  });
  it('cycle through ascending, descending and unsorted when a heading is clicked', () => {
    const first = nextSort(undefined, 'cpuUsage');
    const second = nextSort(first, 'cpuUsage');
    expect([first?.descending, second?.descending, nextSort(second, 'cpuUsage')]).toEqual([
      false,
      true,
      undefined,
    ]);
    expect(nextSort(second, 'name')).toEqual({ column: 'name', descending: false });
  });
});

describe('status snapshot', () => {
  const leader = { alias: 'c1', host: 'h', port: 1 };
  it('is stale when it is older than three intervals', () => {
    expect(isStale({ at: 1000, intervalMs: 1000 }, 4000)).toBe(false);
    expect(isStale({ at: 1000, intervalMs: 1000 }, 4001)).toBe(true);
  });
  it('rates how close the controllers are to losing their majority', () => {
    const evaluate = (alive: number, total: number) => quorumMargin(alive, total);
    expect([
      evaluate(3, 3),
      evaluate(2, 3),
      evaluate(1, 3),
      evaluate(4, 5),
      evaluate(3, 5),
      evaluate(2, 4),
    ]).toEqual(['complete', 'edge', 'lost', 'weakened', 'edge', 'lost']);
  });
  it('detects a change of leader', () => {
    const change = leaderChange('c1', { leader: { ...leader, alias: 'c2' }, leaderSince: 7, at: 9 });
    expect(change).toEqual({ now: 'c2', before: 'c1', at: 7 });
    expect(leaderChange('c1', { leader, at: 9 })).toBeUndefined();
    expect(leaderChange(undefined, { leader, at: 9 })).toBeUndefined();
  });
});

it('downtime counts as planned only if a run accounts for every node that is down', () => {
  const run = { away: ['d1'] } as StatusSummary['activeRun'];
  const stopped = node('d1', { health: 'stopped' });
  expect(goesAsPlanned([stopped, node('d2')], run)).toBe(true);
  expect(goesAsPlanned([stopped], undefined)).toBe(false);
  expect(goesAsPlanned([stopped, node('d2', { health: 'stopped' })], run)).toBe(false);
  expect(goesAsPlanned([node('d1', { health: 'unreachable' })], run)).toBe(false);
});

it('offers a start for a stopped node, but not for one on an unreachable host', () => {
  const states = ['running', 'stopped', 'unreachable'] as const;
  expect(states.filter((health) => isStartable({ health }))).toEqual(['stopped']);
});
