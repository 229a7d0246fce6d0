import { afterEach, expect, test, vi } from 'vitest';
import type { ActionContext } from '@/lib/runs/action';
import { deadlineOf, poll } from './wait';

afterEach(() => vi.useRealTimers());

test('an action keeps waiting when the system clock jumps two hours ahead', async () => {
  const ctx = { signal: new AbortController().signal, step: { timeoutMs: 60_000 } } as ActionContext;
  const until = deadlineOf(ctx);
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 2 * 3_600_000 });
  let asked = 0;
  expect(await poll(ctx, until, async () => (++asked === 3 ? 'seen' : undefined), 1)).toBe('seen');
});
