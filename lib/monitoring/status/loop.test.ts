import { afterEach, beforeEach, expect, type Mock, onTestFinished, test, vi } from 'vitest';
import { Loop } from './loop';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

/** Starts a loop whose task takes 100 ms, and whose own timer is far away. */
function started(needsRest = false): { loop: Loop; work: Mock } {
  const work = vi.fn(() => new Promise<void>((resolve) => setTimeout(resolve, 100)));
  const loop = new Loop(
    work,
    () => 600_000,
    () => needsRest,
  );
  onTestFinished(() => loop.stop());
  return { loop, work };
}

test('requests share the next iteration, and never one that has already started', async () => {
  const { loop, work } = started();
  await pass(50);
  const served = vi.fn();
  for (let count = 0; count < 20; count++) void loop.next().then(served);
  await pass(100);
  expect(served).not.toHaveBeenCalled();
  await pass(60);
  expect(served).toHaveBeenCalledTimes(20);
  await pass(30_000);
  expect(work.mock.calls).toEqual([[false], [true]]);
});

test('constant requests cause one iteration a second', async () => {
  const { loop, work } = started();
  await pass(200);
  for (let ms = 0; ms < 4900; ms += 10) {
    void loop.next();
    await pass(10);
  }
  expect(work).toHaveBeenCalledTimes(1 + 5);
});

test('a request does not repeat a doubtful sample within a second', async () => {
  const { loop, work } = started(true);
  await pass(110);
  void loop.next();
  await pass(950);
  expect(work).toHaveBeenCalledOnce();
  await pass(100);
  expect(work).toHaveBeenCalledTimes(2);
});

test('a loop that stops leaves no request waiting', async () => {
  const { loop, work } = started();
  const waiting = loop.next();
  loop.stop();
  await Promise.all([waiting, loop.next()]);
  expect(work).not.toHaveBeenCalled();
});
