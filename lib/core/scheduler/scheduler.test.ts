import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { noteFault } from './faults';
import { type Job, type JobSpec, jobStates, type Outcome, startJob } from './scheduler';

const broken = new AppError('TEST-BROKEN', { en: 'Broken.', zh: '故障。' });
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const state = () => jobStates().find(({ name }) => name === 'sample');
let job: Job;

function start(run: JobSpec['run'], more: Partial<JobSpec> = {}): void {
  job = startJob({
    name: 'sample',
    title: { en: 'Sample', zh: '示例' },
    firstMs: 10,
    everyMs: 100,
    run,
    ...more,
  });
}

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] }));
afterEach(() => {
  job.stop();
  vi.useRealTimers();
});

test('a job is failing after three errors in a row, and keeps its last error once it works again', async () => {
  const run = vi.fn().mockRejectedValue(broken);
  start(run);
  expect(state()?.health).toBe('waiting');
  await pass(110);
  expect(state()).toMatchObject({ health: 'retrying', failures: 2 });
  await pass(100);
  expect(state()?.health).toBe('failing');
  expect(state()?.lastSuccessAt).toBeUndefined();
  run.mockResolvedValue(undefined);
  await pass(100);
  expect(state()).toMatchObject({
    health: 'ok',
    failures: 0,
    lastSuccessAt: new Date(),
    lastError: { code: 'TEST-BROKEN' },
  });
});

test('a round that hangs counts as failing, and no second round starts beside it', async () => {
  let finish = () => {};
  const run = vi.fn(() => new Promise<void>((resolve) => (finish = resolve)));
  start(run, { hangsAfterMs: 500 });
  await pass(20);
  job.runSoon();
  await pass(1000);
  expect(run).toHaveBeenCalledTimes(1);
  expect(state()).toMatchObject({ health: 'failing', lastError: { code: 'BACKGROUND-JOB-HANGS' } });
  finish();
  await pass(1);
  expect(state()?.health).toBe('ok');
  expect(run).toHaveBeenCalledTimes(2);
});

test('a skipped round does not clear a failure, and a round chooses the next pause', async () => {
  const run = vi.fn<JobSpec['run']>(async (round) => round.skip());
  run.mockImplementationOnce(async (round) => {
    round.nextIn(5);
    throw broken;
  });
  start(run);
  await pass(15);
  expect(run).toHaveBeenCalledTimes(2);
  expect(state()).toMatchObject({ health: 'retrying', failures: 1 });
});

test('a daily job is retried within 15 minutes, and a stopped job never runs again', async () => {
  const run = vi.fn().mockRejectedValue(broken);
  start(run, { everyMs: 86_400_000 });
  await pass(15 * 60_000 + 10);
  expect(run).toHaveBeenCalledTimes(2);
  job.stop();
  await pass(86_400_000);
  expect(run).toHaveBeenCalledTimes(2);
  expect(state()).toBeUndefined();
});

test.each([
  ['a host that is down', () => noteFault(broken), 'ok'],
  ['a deadline', () => noteFault(new DOMException('late', 'TimeoutError')), 'ok'],
  ['a bug', () => noteFault(new TypeError('a bug')), 'retrying'],
  ['a bug that is only converted for display', () => toAppError(new TypeError('a bug')), 'retrying'],
])('a round that carries on after %s', async (_, meet, health) => {
  start(async () => {
    await Promise.resolve();
    meet();
  });
  await pass(10);
  expect(state()?.health).toBe(health);
});

test('work that a round leaves running does not hold up later rounds, but its hang and its error count', async () => {
  let reject = (_: unknown) => {};
  const slow = new Promise<void>((_, fail) => (reject = fail));
  const run = vi
    .fn<JobSpec['run']>(async () => {})
    .mockImplementationOnce((round) => round.waitBriefly(slow));
  start(run, { hangsAfterMs: 5000 });
  await pass(4000);
  expect(run.mock.calls.length).toBeGreaterThan(1);
  expect(state()?.health).toBe('ok');
  await pass(4000);
  expect(state()?.health).toBe('failing');
  reject(broken);
  await pass(200);
  expect(state()).toMatchObject({ health: 'ok', lastError: { code: 'TEST-BROKEN' } });
});

test('a job with nothing configured is unused, not working, and its errors still count', async () => {
  const isUsed = vi.fn().mockResolvedValue(false);
  const run = vi.fn<JobSpec['run']>().mockResolvedValue(undefined);
  start(run, { isUsed });
  await pass(10);
  expect(state()?.health).toBe('unused');
  expect(state()?.lastSuccessAt).toBeUndefined();
  run.mockRejectedValue(broken);
  await pass(300);
  expect(state()?.health).toBe('failing');
  run.mockImplementation(async (round) => round.skip());
  await pass(100);
  expect(state()).toMatchObject({ health: 'unused', failures: 0 });
  isUsed.mockResolvedValue(true);
  await pass(100);
  expect(state()?.health).toBe('waiting');
  run.mockResolvedValue(undefined);
  await pass(100);
  expect(state()?.health).toBe('ok');
});

test('a job with nothing due follows the stored outcome, and counts each failure once', async () => {
  let last: Outcome = { at: new Date() };
  start(async (round) => round.skip(last));
  await pass(10);
  expect(state()).toMatchObject({ health: 'ok', lastSuccessAt: last.at });
  last = { at: new Date(), error: broken };
  await pass(500);
  expect(state()).toMatchObject({ health: 'retrying', failures: 1, lastError: { at: last.at } });
  last = { at: new Date(), error: broken, isLasting: true };
  await pass(100);
  expect(state()).toMatchObject({ health: 'failing', failures: 2 });
  last = { at: new Date() };
  await pass(100);
  expect(state()).toMatchObject({ health: 'ok', failures: 0 });
});
