import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { unclearReply } from '@/lib/core/findings/cannot-tell';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import { startNodesAction } from './start-nodes';

/** Times are in ms from the start of the step. */
const world = vi.hoisted(() => ({
  oldProcessUntil: 0,
  listedUntil: 0,
  forkedAt: Infinity,
  startMs: 0,
  /** Its command line does not identify it. */
  isNameless: false,
  request: vi.fn(),
}));
const isReady = () => performance.now() >= world.forkedAt + world.startMs;
const isListed = () => performance.now() < world.listedUntil || isReady();
function processes() {
  const now = performance.now();
  if (now < world.oldProcessUntil) return [{ pid: 1, ageMs: 3_600_000 }];
  return now >= world.forkedAt ? [{ pid: 2, ageMs: now - world.forkedAt }] : [];
}

vi.mock('node:timers/promises', () => ({ setTimeout: async (ms: number) => vi.advanceTimersByTime(ms) }));
vi.mock('./in-service', () => ({ isServing: async () => isReady() }));
vi.mock('@/lib/cluster/installations/remote', () => ({
  hostOf: async () => ({}),
  runCheck: async () => `LEFT ${Math.round(world.startMs - performance.now())}`,
}));
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({
  onLeaderInRun: async () => world.request(),
  askControllers: async () => ({
    leader: { alias: 'controller1' },
    controllers: [],
    nodes: [{ alias: 'datanode3', online: isListed() }],
  }),
}));
vi.mock('@/lib/cluster/installations/process/process-scan', () => ({
  findNode: ([own]: unknown[]) => own,
  unnamedIn: (all: unknown[]) => all,
  mayBeNode: () => true,
}));
vi.mock('@/lib/cluster/installations/process/processes', () => ({
  processesOf: async () => processes(),
  scanProcesses: async () => processes(),
  runningIn: (all: unknown[]) => (world.isNameless && !isReady() ? [] : all),
  processOf: async () => processes()[0],
  portOwners: async () => [],
}));
vi.mock('@/lib/cluster/installations/process/start-failure', () => ({
  markOutputs: async () => ({}),
  collectEvidence: async () => ({ output: '' }),
  startError: (_node: unknown, failure: string) => new Error(failure),
}));

const node = { alias: 'datanode3', role: 'datanode', hostId: 'h3', dir: '/opt/dolphindb', port: 8802 };
const args = { nodes: [node], controllers: [], quorum: true };
const ctx = { log() {}, progress() {}, signal: new AbortController().signal, step: { timeoutMs: 300_000 } };
const refusal = new DdbError('DDB-ERROR', { en: 'connection closed', zh: '连接已关闭' });
const start = () => startNodesAction.apply(ctx, args);
function fork(): void {
  world.forkedAt = performance.now();
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
  Object.assign(world, {
    oldProcessUntil: 0,
    listedUntil: 0,
    forkedAt: Infinity,
    startMs: 12_000,
    isNameless: false,
  });
  world.request.mockReset().mockImplementation(fork);
});
afterEach(() => vi.useRealTimers());

test('a node without a process is started at once and awaited, although the leader still lists it', async () => {
  world.listedUntil = 8000;
  expect(await startNodesAction.check(ctx, args)).toBe('needed');
  await start();
  expect(world.forkedAt).toBe(0);
  expect(isReady()).toBe(true);
  expect(world.request).toHaveBeenCalledTimes(1);
});

test('a slow node that only its answer identifies is awaited, and started once', async () => {
  Object.assign(world, { isNameless: true, startMs: 90_000 });
  await start();
  expect(isReady()).toBe(true);
  expect(world.request).toHaveBeenCalledTimes(1);
});

test.each(['ignores', 'refuses'])('a leader that %s a node that it lists is asked again', async (how) => {
  world.listedUntil = 40_000;
  world.request.mockImplementation(() => {
    if (!isListed()) fork();
    else if (how === 'refuses') throw refusal;
  });
  await start();
  expect(isReady()).toBe(true);
});

test('a node whose old process was still exiting is started', async () => {
  world.oldProcessUntil = 4000;
  await start();
  expect(isReady()).toBe(true);
});

test('a node that replays for 20 minutes is awaited by a step of five', async () => {
  world.startMs = 20 * 60_000;
  await start();
  expect(isReady()).toBe(true);
});

test('a running node is left alone', async () => {
  Object.assign(world, { oldProcessUntil: Infinity, listedUntil: Infinity });
  expect(await startNodesAction.check(ctx, args)).toBe('done');
  await start();
  expect(world.request).not.toHaveBeenCalled();
});

test('a node that starts although the leader reports an error is not started again', async () => {
  world.request.mockImplementation(() => {
    fork();
    throw refusal;
  });
  await start();
  expect(world.request).toHaveBeenCalledTimes(1);
});

test('a request that did not reach the agent is repeated', async () => {
  world.request.mockRejectedValueOnce(refusal);
  await start();
  expect(world.request).toHaveBeenCalledTimes(2);
});

test('a second error fails the start with the leader’s message', async () => {
  world.request.mockRejectedValue(refusal);
  await expect(start()).rejects.toMatchObject({ code: 'DDB-ERROR', detail: { seen: 'connection closed' } });
  expect(world.request).toHaveBeenCalledTimes(2);
});

test.each(['DDB-ERROR', 'DDB-UNKNOWN-FUNCTION'])('%s of the call itself has another way on', async (code) => {
  const cannotTell = unclearReply('startDataNode', 'odd');
  world.request.mockRejectedValue(new DdbError(code, { en: 'odd', zh: '异常', cannotTell }));
  await expect(start()).rejects.toMatchObject({
    code: 'START-REFUSED',
    detail: { seen: 'odd', remedy: { en: expect.stringContaining('datanodeRestartLevel=OFFLINE') } },
  });
});
