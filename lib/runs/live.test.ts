import { expect, test, vi } from 'vitest';
import { liveStep, touchStep } from './live';

test('a step’s transfer rate excludes bytes from an earlier attempt and resets for the next copy', () => {
  const now = vi.spyOn(performance, 'now');
  const rateAt = (seconds: number, done: number) => {
    now.mockReturnValue(seconds * 1000);
    touchStep('run', 'copy', { done, total: 1000, unit: 'bytes' });
    return liveStep('run', 'copy')?.progress?.rate;
  };
  expect([rateAt(0, 600), rateAt(4, 1000), rateAt(60, 0), rateAt(62, 20)]).toEqual([
    undefined,
    100,
    undefined,
    10,
  ]);
  now.mockRestore();
});
