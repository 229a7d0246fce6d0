import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stored } from './retry-write';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns the attempt count and outcome of a write that fails `failures` times with this message. */
async function tries(message: string, failures: number) {
  const write = vi.fn(async () => {
    if (write.mock.calls.length <= failures) throw new Error(message);
    return 'written';
  });
  const end = stored(write).catch((error: Error) => error.message);
  await vi.runAllTimersAsync();
  return [await end, write.mock.calls.length];
}

test('keeps retrying a write while the disk is full, but gives up on other errors after five attempts', async () => {
  expect(await tries('Database error. Code: `13`. Message: `database or disk is full`', 500)).toEqual([
    'written',
    501,
  ]);
  expect(await tries('it is locked', 3)).toEqual(['written', 4]);
  expect(await tries('no such table', 500)).toEqual(['no such table', 5]);
});
