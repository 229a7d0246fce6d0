import { afterEach, expect, test, vi } from 'vitest';
import type { ActionContext } from '@/lib/runs/action';
import { trackProgress } from '@/lib/runs/step-progress';
import { deadlineOf, poll } from './wait';

afterEach(() => vi.useRealTimers());

test('an action keeps waiting when the system clock jumps two hours ahead', async () => {
  const ctx = { signal: new AbortController().signal, step: { timeoutMs: 60_000 } } as ActionContext;
  const until = deadlineOf(ctx);
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 2 * 3_600_000 });
  let asked = 0;
  expect(await poll(ctx, until, async () => (++asked === 3 ? 'seen' : undefined), 1)).toBe('seen');
});

test('a wait outlasts its deadline while chunks arrive, and ends when they stop', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  const { onCount } = trackProgress(
    () => {},
    () => {},
  );
  const ask = async () => {
    now += 10;
    onCount({ done: Math.min(now, 100), total: 500, unit: 'chunks' });
  };
  await poll({ signal: new AbortController().signal }, 30, ask, 1);
  clock.mockRestore();
  expect(now).toBe(120);
});
