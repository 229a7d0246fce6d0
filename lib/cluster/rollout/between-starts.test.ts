import { expect, test, vi } from 'vitest';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { stopNodesAction } from './stop-nodes';

const world = vi.hoisted(() => ({ processes: [{}], rows: [{}], stop: vi.fn() }));
vi.mock('./stop-preflight', () => ({ stopNodesPreflight: vi.fn() }));
vi.mock('./stop-remnants', () => ({ checkStopped: async () => 'done', finishStop: vi.fn() }));
vi.mock('@/lib/protocols/dolphindb/nodes', () => ({ stopNodes: world.stop }));
vi.mock('@/lib/cluster/installations/process/processes', () => ({
  processesOf: async () => world.processes,
}));
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({
  askControllers: async () => ({ leader: {}, nodes: world.rows }),
  onLeaderInRun: (...args: ((session: string, leader: object) => unknown)[]) =>
    args[3]?.('leader', { alias: 'controller1' }),
}));

const node = nodeOf('datanode1', 'datanode', '/opt/dolphindb');
const args = { clusterId: 'c1', nodes: [node], controllers: [] };

test.each([
  ['it could start it again', 'agent', node.address, 'needed', [['leader', ['datanode1']]]],
  ['its agent is down', 'controller', node.address, 'done', []],
  ['its alias has moved', 'agent', 'elsewhere', 'done', []],
])('what the leader hears of a node without a process if %s', async (_, mode, host, verdict, calls) => {
  world.stop.mockClear();
  world.processes = [{ mode }];
  world.rows = [{ alias: node.alias, host, port: node.port, online: false }];
  expect(await stopNodesAction.check?.(localContext(), args)).toBe(verdict);
  await stopNodesAction.apply(localContext(), args);
  expect(world.stop.mock.calls).toEqual(calls);
});
