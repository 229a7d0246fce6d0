// A clock for all of Deck's timers. The test file routes Node.js's timer modules here.
import { vi } from 'vitest';

const START = Date.UTC(2026, 0, 5);
const now = (): number => Date.now() - START;

/** Deck is never busy. */
export const performance = {
  now,
  nodeTiming: {
    get idleTime(): number {
      return now();
    },
  },
};

export const timers = {
  setTimeout: <T>(ms: number, value?: T) => new Promise((resolve) => setTimeout(resolve, ms, value)),
  setImmediate: () => new Promise((resolve) => setImmediate(resolve)),
};

/** Returns the function that undoes it. */
export function fakeClock(): () => void {
  vi.useFakeTimers({
    now: START,
    toFake: [
      'Date',
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
      'setImmediate',
      'clearImmediate',
    ],
  });
  // A spy would keep every call.
  globalThis.performance.now = now;
  return () => {
    Reflect.deleteProperty(globalThis.performance, 'now');
    vi.useRealTimers();
  };
}

/** Lets time pass until the work has ended. */
export async function runClock(work: Promise<void>): Promise<void> {
  let hasEnded = false;
  void Promise.allSettled([work]).then(() => {
    hasEnded = true;
  });
  while (!hasEnded) await vi.advanceTimersByTimeAsync(5000);
  return work;
}
