import { afterEach, expect, test, vi } from 'vitest';
import { progressReporter } from '@/lib/core/async/progress';
import { trackProgress } from './step-progress';
import { stopScope } from './stop';

afterEach(() => vi.useRealTimers());

test('a time limit runs out only after the last progress of a command inside it', () => {
  vi.useFakeTimers();
  const scope = stopScope(new AbortController().signal, 1000);
  const other = stopScope(new AbortController().signal, 1000);
  const report = scope.run(progressReporter);
  for (let round = 0; round < 10; round++) {
    vi.advanceTimersByTime(900);
    report();
  }
  expect([scope.signal.aborted, other.signal.aborted]).toEqual([false, true]);
  vi.advanceTimersByTime(1000);
  expect(scope.signal.reason).toMatchObject({ code: 'RUN-STEP-DEADLINE' });
});

test.each([
  ['bytes', '1/9 2/9 2/9 2/9', 2],
  ['chunks', '1/9 2/9 3/9', 3],
  ['chunks', '8/9 9/10 9/11 10/11', 1],
  ['nodes', '1/3 2/3 1/3', 0],
])('counting %s as %s renews the limit %i times', (unit, counts, times) => {
  const renew = vi.fn();
  const { onCount } = trackProgress(() => {}, renew);
  for (const count of counts.split(' ')) {
    const [done, total] = count.split('/').map(Number);
    onCount({ done, total, unit });
  }
  expect(renew).toHaveBeenCalledTimes(times);
});

test('the activity of commands is shown until the step has a count of its own', () => {
  const shown = [];
  const { onCount, onActivity } = trackProgress(
    (progress) => shown.push(progress?.done),
    () => {},
  );
  onActivity(500);
  onCount({ done: 1, total: 2, unit: 'files' });
  onActivity(900);
  expect(shown).toEqual([500, 1, undefined]);
});
