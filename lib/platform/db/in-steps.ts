import { setTimeout } from 'node:timers/promises';

const MAX_PAUSE_MS = 500;

/** Repeats `step` until it returns false or the signal aborts. Each pause is as long as the step, which leaves time for pages and polls. */
export async function inSteps(step: () => Promise<boolean>, signal?: AbortSignal): Promise<void> {
  while (!signal?.aborted) {
    const from = performance.now();
    if (!(await step())) return;
    await setTimeout(Math.min(performance.now() - from, MAX_PAUSE_MS));
  }
}
