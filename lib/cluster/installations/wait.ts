import { setTimeout as sleep } from 'node:timers/promises';
import { afresh } from '@/lib/core/async/answers';
import { watchProgress } from '@/lib/core/async/progress';
import { ScanMeter } from '@/lib/protocols/dolphindb/scan-time';
import type { ActionContext } from '@/lib/runs/action';

/**
 * Time in ms reserved before a step's deadline for collecting evidence, so that the step fails with its own error
 * instead of the engine's timeout.
 */
const RESERVE_MS = 10_000;

/** Returns the deadline for an action's wait, in `performance.now()` ms, which clock changes do not affect. */
export function deadlineOf(ctx: ActionContext): number {
  const { timeoutMs } = ctx.step;
  return performance.now() + Math.max(timeoutMs / 2, timeoutMs - RESERVE_MS);
}

/** Each poll starts processes on busy hosts, so polls slow down as a wait grows. That adds at most a tenth to the wait. */
const RAREST_MS = 3000;

/**
 * Calls `ask` until it returns a value. Returns undefined once `until` has passed. The wait starts again whenever `ask`
 * reports progress, or advances the step's count of chunks, files or bytes.
 * Rejects immediately if the step is aborted.
 */
export async function poll<T>(
  ctx: ActionContext,
  until: number,
  ask: () => Promise<T | undefined>,
  everyMs = 500,
): Promise<T | undefined> {
  const began = performance.now();
  let deadline = until;
  const renew = (): void => {
    deadline = until + performance.now() - began;
  };
  for (;;) {
    ctx.signal.throwIfAborted();
    const meter = new ScanMeter();
    const askedAt = performance.now();
    const found = await watchProgress(renew, () => meter.run(() => afresh(ask)));
    if (found !== undefined) return found;
    const now = performance.now();
    const interval = Math.max(everyMs, Math.min((now - began) / 10, RAREST_MS));
    // A slow reply may describe the moment of the question, so it cannot be the last word on the deadline.
    if (now - meter.waitedMs + interval > deadline) return undefined;
    // The question's own time counts towards the interval, but a busy host still gets a rest.
    const pause = Math.max(interval - (now - askedAt), interval / 2);
    await sleep(pause, undefined, { signal: ctx.signal });
  }
}
