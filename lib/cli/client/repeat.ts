import { setTimeout as sleep } from 'node:timers/promises';
import type { Context } from './context';
import { Failure } from './failure';
import { tryingAgain } from './retries';

const LONGEST_TIMER_MS = 2 ** 31 - 1;

/**
 * Repeats `round` until --timeout, or until nothing reads standard output any more. It outlasts an outage of Deck,
 * and throws the last error if it ends during one.
 */
export async function repeat(
  { out, flags }: Context,
  pauseMs: number,
  round: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const control = new AbortController();
  const { signal } = control;
  const stop = (): void => control.abort();
  const timer = flags.timeout
    ? setTimeout(stop, Math.min(Number(flags.timeout) * 1000, LONGEST_TIMER_MS))
    : undefined;
  process.stdout.on('error', stop);
  let outage: Failure | undefined;
  try {
    while (!signal.aborted) {
      try {
        await round(signal);
        outage = undefined;
      } catch (error) {
        if (!(error instanceof Failure && error.transient)) throw error;
        if (!outage) out.progress(tryingAgain(error));
        outage = error;
      }
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  } finally {
    clearTimeout(timer);
    process.stdout.off('error', stop);
  }
  if (outage) throw outage;
}
