import 'server-only';
import { runError } from './error-view';
import { leaveOut } from './left-out-stages';
import { pauseBefore } from './pausing';
import type { PlanStage, PlanStep } from './plan';
import { type RunScope, runStep, type StepEnd } from './step';

async function pauseAt(run: RunScope, step: PlanStep | undefined): Promise<StepEnd | undefined> {
  const reason = step && (await pauseBefore(run, step));
  if (!reason) return undefined;
  if (reason === 'requested') return { status: 'paused' };
  run.log.write(null, reason.text);
  return { status: 'paused', error: runError(reason, run.redact) };
}

/**
 * Runs the steps of one stage, at most `parallelism` at once. After a failure or a stop, no further step starts and
 * the running ones finish. Returns the unsuccessful outcomes.
 */
export async function runStage(
  run: RunScope,
  stage: PlanStage,
  isDone: (key: string) => boolean,
): Promise<StepEnd[]> {
  const waiting = stage.steps.filter((step) => !isDone(step.key));
  // Steps that run side by side have one point before them all.
  const paused = stage.parallelism > 1 && (await pauseAt(run, waiting[0]));
  if (paused) return [paused];
  const bad: StepEnd[] = [];
  let broken: { error: unknown } | undefined;
  const lane = async () => {
    for (let step = next(); step; step = next()) {
      try {
        const end =
          (stage.parallelism === 1 && (await pauseAt(run, step))) ||
          (await runStep(run, step, stage.leaveOutOn));
        if (stage.leaveOutOn && end.status === 'skipped' && end.error)
          await leaveOut(run.runId, waiting.splice(0), end.error);
        if (end.status !== 'succeeded' && end.status !== 'skipped') bad.push(end);
      } catch (error) {
        broken ??= { error };
      }
    }
  };
  const next = (): PlanStep | undefined =>
    bad.length > 0 || broken || run.signal.aborted ? undefined : waiting.shift();
  await Promise.all(Array.from({ length: Math.min(stage.parallelism, waiting.length) }, lane));
  if (broken) throw broken.error;
  return bad;
}
