import 'server-only';
import { singleton } from '@/lib/core/singleton';
import { emitRunEvent } from './events';
import type { Plan } from './plan';
import type { StepProgress } from './view';

interface LiveStep {
  lastOutputAt: Date;
  progress?: StepProgress;
  /** The starting value of the current count, and when it was reported (`performance.now()`). */
  began?: { done: number; at: number };
}

/** Live state of running steps between database writes. Like the steps, it lasts only as long as the process. */
const live = () => singleton('run-live', () => new Map<string, LiveStep>());
const id = (runId: string, stepKey: string) => `${runId}\n${stepKey}`;

/**
 * The plans that the engine is executing, by run. They are cached, because they cannot change during a run and are
 * read after every step.
 */
export const livePlans = (): Map<string, Plan> => singleton('run-live-plans', () => new Map<string, Plan>());

/** Returns the latest live state of a running step. */
export function liveStep(runId: string, stepKey: string): Readonly<LiveStep> | undefined {
  return live().get(id(runId, stepKey));
}

const ESTIMATE_AFTER_S = 10;
/** The units of work that grows with the data. */
const GROWING: StepProgress['unit'][] = ['bytes', 'chunks', 'files'];

/** A step that copies several things counts each from the beginning. */
function withRate(progress: StepProgress, known?: LiveStep): Pick<LiveStep, 'progress' | 'began'> {
  const { done, total } = progress;
  const at = performance.now();
  const goesOn = known?.progress?.total === total && known.progress.done <= done;
  const began = (goesOn && known.began) || { done, at };
  const seconds = (at - began.at) / 1000;
  const rate = (done - began.done) / seconds;
  const isSteady = seconds >= ESTIMATE_AFTER_S && rate > 0 && done < total && GROWING.includes(progress.unit);
  return {
    began,
    progress: {
      ...progress,
      ...(seconds >= 1 && { rate: Math.round(rate) }),
      ...(isSteady && { remainingMs: Math.round(((total - done) / rate) * 1000) }),
    },
  };
}

/** Records activity of a step, with its progress if it has any. */
export function touchStep(runId: string, stepKey: string, progress?: StepProgress): void {
  const known = live().get(id(runId, stepKey));
  live().set(id(runId, stepKey), {
    ...known,
    lastOutputAt: new Date(),
    ...(progress && withRate(progress, known)),
  });
  if (progress) emitRunEvent({ runId, what: 'progress' });
}

/** Forgets a step that ended. */
export function dropStep(runId: string, stepKey: string): void {
  live().delete(id(runId, stepKey));
}
