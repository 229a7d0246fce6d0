import { setImmediate as settled } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { RequestWindow } from './request-window';

/** Returns the most requests that were in flight at once. */
async function peakOf(window: RequestWindow, requests: number): Promise<number> {
  let running = 0;
  let peak = 0;
  const request = async (): Promise<void> => {
    peak = Math.max(peak, ++running);
    await settled();
    running--;
  };
  await Promise.all(Array.from({ length: requests }, () => window.run(request)));
  return peak;
}

test('the window narrows to one request at least, and widens slowly to its limit', async () => {
  const window = new RequestWindow(4);
  expect(await peakOf(window, 10)).toBe(4);
  for (let times = 0; times < 5; times++) window.narrow();
  expect(await peakOf(window, 10)).toBe(1);
  expect(await peakOf(window, 200)).toBe(4);
});
