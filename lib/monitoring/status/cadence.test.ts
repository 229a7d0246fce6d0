import { expect, onTestFinished, test, vi } from 'vitest';
import { Cadence } from './cadence';

test('trouble that no run explains makes the polls frequent for two minutes', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(1);
  onTestFinished(() => now.mockRestore());
  const wake = vi.fn();
  const isChanging = vi.fn().mockReturnValueOnce(true);
  const cadence = new Cadence({ intervalMs: (watched) => (watched ? 1000 : 10_000), isChanging }, wake);
  cadence.attend();
  expect(cadence.nextMs()).not.toBe(cadence.nextMs());
  cadence.attend();
  cadence.attend();
  expect(cadence.nextMs()).toBe(2000);
  expect(wake).toHaveBeenCalledOnce();
  now.mockReturnValue(121_000);
  expect(cadence.nextMs()).toBeGreaterThanOrEqual(8000);
});
