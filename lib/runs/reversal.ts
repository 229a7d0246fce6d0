import 'server-only';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from './action';
import type { PlanStep } from './plan';
import { bindStep } from './registry';
import { stored } from './retry-write';
import { awaitWithGrace, stopScope } from './stop';
import { moveSteps } from './store';

/** How the engine takes back part of a run that a rule halts. */
export interface Reversal {
  /** The keys of the steps that become pending, so that a resume repeats them. */
  reopen: string[];
  /** The steps that undo them, in order. */
  steps: PlanStep[];
}

/** Makes completed steps pending, so that a resume repeats them. */
export async function reopenSteps(runId: string, keys: string[]): Promise<void> {
  const reset = { startedAt: null, endedAt: null };
  for (const key of keys)
    await stored(() => moveSteps(db(), { runId, key, from: ['succeeded', 'skipped'] }, 'pending', reset));
}

/** Runs a reversal's steps, each within its own deadline, and names them in the run's log. */
export async function reverse(
  { reopen, steps }: Reversal,
  run: { runId: string; signal: AbortSignal; stopGraceMs: number },
  contextFor: (signal: AbortSignal) => Omit<ActionContext, 'step'>,
): Promise<void> {
  await reopenSteps(run.runId, reopen);
  for (const step of steps) {
    run.signal.throwIfAborted();
    const scope = stopScope(run.signal, step.timeoutMs);
    const ctx = { ...contextFor(scope.signal), step };
    ctx.log(step.title);
    const work = scope.run(async () => {
      const bound = bindStep(step);
      if ((await bound.check?.(ctx)) !== 'done') await bound.apply(ctx);
    });
    await awaitWithGrace(work, scope.signal, run.stopGraceMs).finally(scope.end);
  }
}
