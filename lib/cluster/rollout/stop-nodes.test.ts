import { beforeEach, expect, test, vi } from 'vitest';
import { DdbError, type DdbErrorCode } from '@/lib/protocols/dolphindb/errors';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { stopNodesAction } from './stop-nodes';

const { pids, askControllers, stopNodes, terminate, finishStop, askOnce } = vi.hoisted(() => ({
  pids: new Map<string, number>(),
  askControllers: vi.fn(),
  stopNodes: vi.fn(),
  terminate: vi.fn(),
  finishStop: vi.fn(),
  /** Every wait runs out after its first look. */
  askOnce: (_ctx: unknown, _until: unknown, ask: () => unknown) => ask(),
}));
vi.mock('@/lib/cluster/installations/wait', () => ({ deadlineOf: () => 1, poll: askOnce }));
vi.mock('@/lib/cluster/installations/process/node-progress', () => ({ pollNodes: askOnce }));
vi.mock('@/lib/cluster/installations/process/start-failure', () => ({
  collectEvidence: async () => ({ output: 'still flushing' }),
}));
vi.mock('@/lib/cluster/installations/process/terminate', async (original) => ({
  ...(await original<object>()),
  terminate,
}));
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({
  askControllers,
  onLeaderInRun: (...args: ((session: string, leader: object) => unknown)[]) =>
    args[3]?.('leader', { alias: 'controller1' }),
}));
vi.mock('@/lib/protocols/dolphindb/nodes', () => ({ stopNodes }));
vi.mock('./round-steps', () => ({}));
vi.mock('./stop-preflight', () => ({ stopNodesPreflight: vi.fn() }));
vi.mock('./stop-remnants', () => ({ finishStop }));
vi.mock('./running', () => ({
  runningOf: async (_ctx: unknown, asked: typeof nodes) =>
    asked
      .filter(({ alias }) => pids.has(alias))
      .map((node) => ({ node, process: { pid: pids.get(node.alias) } })),
}));

const nodes = [nodeOf('n1', 'datanode'), nodeOf('n2', 'datanode')];
const stop = (more = {}, ctx = localContext()) =>
  stopNodesAction.apply(ctx, { clusterId: 'c1', nodes, controllers: [], ...more });
const signalled = () => terminate.mock.calls.map(([, [{ pid }]]) => pid);
const failure = (code: DdbErrorCode) => new DdbError(code, { en: code, zh: code });
const seeing = (...online: string[]) => ({
  leader: {},
  nodes: nodes.map(({ alias }) => ({ alias, online: online.includes(alias) })),
});

beforeEach(() => {
  vi.resetAllMocks();
  pids.set('n1', 1).set('n2', 2);
  askControllers.mockResolvedValue(seeing('n1', 'n2'));
  stopNodes.mockImplementation(() => pids.clear());
  terminate.mockImplementation((_, [{ pid }]) => pids.delete(`n${pid}`));
});

test.each<[string, () => unknown, number, number[]]>([
  ['stops both', () => undefined, 1, []],
  [
    'accepts the request but stops only one',
    () => stopNodes.mockImplementation(() => pids.delete('n1')),
    1,
    [2],
  ],
  ['is missing', () => askControllers.mockResolvedValue({ nodes: [] }), 0, [1, 2]],
  ['refuses', () => stopNodes.mockRejectedValue(failure('DDB-NO-PRIVILEGE')), 1, [1, 2]],
  ['dies once', () => stopNodes.mockRejectedValueOnce(failure('DDB-CLOSED')), 2, []],
  ['keeps dying', () => stopNodes.mockRejectedValue(failure('DDB-CLOSED')), 2, [1, 2]],
])('two nodes stop, with TERM only where needed, if the leader %s', async (_, arrange, requests, terms) => {
  arrange();
  await stop();
  expect(pids.size).toBe(0);
  expect(signalled()).toEqual(terms);
  expect(stopNodes).toHaveBeenCalledTimes(requests);
  expect(finishStop).toHaveBeenCalledOnce();
});

test('the leader also hears of a node that it lists as offline, so that it does not restart it', async () => {
  askControllers.mockResolvedValue(seeing('n1'));
  stopNodes.mockImplementation(() => pids.delete('n1'));
  await stop();
  expect(stopNodes.mock.calls).toEqual([['leader', ['n1', 'n2']]]);
  expect(signalled()).toEqual([2]);
});

test('a stop by signal does not involve the leader', async () => {
  await stop({ bySignal: true });
  expect(stopNodes).not.toHaveBeenCalled();
  expect(signalled()).toEqual([1, 2]);
});

test('a process that outlives TERM fails the step with its output', async () => {
  terminate.mockReset();
  await expect(stop({ bySignal: true })).rejects.toMatchObject({
    code: 'STOP-STILL-RUNNING',
    detail: { seen: 'still flushing' },
  });
  expect(finishStop).not.toHaveBeenCalled();
});

test('a process that has replaced a stopped one is reported, and gets no signal', async () => {
  const log: string[] = [];
  stopNodes.mockImplementation(() => pids.set('n1', 9).delete('n2'));
  await stop({}, localContext(log));
  expect(signalled()).toEqual([]);
  expect(log.join('\n')).toContain('n1 stopped but is running again as process 9');
});

test.each([
  ['with', seeing('n1', 'n2')],
  ['without', { nodes: [] }],
])('nothing stops %s a leader if the last safety check fails', async (_, view) => {
  askControllers.mockResolvedValue(view);
  const confirmStop = () => Promise.reject(new Error('no longer safe'));
  await expect(stop({}, { ...localContext(), confirmStop })).rejects.toThrow('no longer safe');
  expect(pids.size).toBe(2);
});
