import type { Text } from '@/lib/core/text';
import { errorLine } from './log-words';
import { pausesRun } from './pause-run';
import type { RunWatch } from './watch';
import 'server-only';
import { watchProgress } from '@/lib/core/async/progress';
import { isAppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { retryTimedOut } from '@/lib/protocols/dolphindb/retry';
import type { ActionContext, WaitRunner } from './action';
import type { RunConnections } from './connections';
import { type Redact, runError } from './error-view';
import type { AttemptHooks, Hook, HookContext } from './hooks';
import { dropStep, touchStep } from './live';
import type { RunLog } from './log';
import { logOut } from './log-out';
import { onPauseRequest } from './pausing';
import type { Plan, PlanStep } from './plan';
import { noteQuiet } from './quiet-notes';
import { mayRepeat, reconnecting } from './reconnect';
import { bindStep } from './registry';
import { stored } from './retry-write';
import { reverse } from './reversal';
import { awaitStartBeside, startBeside } from './start-beside';
import { type ProgressTracker, trackProgress } from './step-progress';
import { awaitWithGrace, isStopError, StopError, stopScope } from './stop';
import { endStep, startStep } from './store';
import type { RunError } from './view';

const OUTCOME_MS = 5 * 60_000;
const HOOK_MS = 60 * 60_000;

/** What the steps of one run share. */
export interface RunScope {
  runId: string;
  clusterId: string;
  plan: Plan;
  /** A start may run beside it. */
  admitsStart: boolean;
  signal: AbortSignal;
  log: RunLog;
  connections: RunConnections;
  redact: Redact;
  stopGraceMs: number;
  reconnectMs: number;
  watch: RunWatch;
  runWait: WaitRunner;
  hooks: AttemptHooks | undefined;
  /** Keys of the steps that this attempt found already done. */
  skipped: Set<string>;
}

export interface StepEnd {
  status: 'succeeded' | 'skipped' | 'failed' | 'cancelled' | 'interrupted' | 'paused';
  error?: RunError;
}

/** Waits for the start that runs beside this run, if there is one. */
export async function afterStartBeside(run: RunScope): Promise<void> {
  if (run.admitsStart) await awaitStartBeside(run.runId, runContext(run, run.signal));
}

/**
 * A start beside this run was allowed for the steps begun so far, so the next step waits until that start has ended.
 */
async function begin(run: RunScope, step: PlanStep): Promise<StepEnd | undefined> {
  const { runId, clusterId, signal } = run;
  const unless = run.admitsStart ? { clusterId, ...startBeside(runId) } : undefined;
  for (;;) {
    await afterStartBeside(run);
    if (signal.aborted) return stepEndFor(signal.reason, signal, run.redact);
    const held = await runHook(run, step, run.hooks?.before?.(step));
    if (held) return held;
    if (await stored(() => startStep(runId, step.key, unless))) return undefined;
    const where = { runId, key: step.key, status: 'pending' };
    if (!unless || (await stored(() => db().runStep.count({ where }))) === 0)
      throw new Error(`step ${step.key} was not pending`);
  }
}

/** Runs one step (check, then apply if needed) within its deadline and stores the outcome. Never rejects because of the step itself. */
export async function runStep(run: RunScope, step: PlanStep, leaveOutOn: string[] = []): Promise<StepEnd> {
  const held = await begin(run, step);
  if (held) return held;
  touchStep(run.runId, step.key);
  const end = await performStep(run, step).finally(noteQuiet(run, step));
  if (end.status === 'failed' && leaveOutOn.includes(end.error?.code ?? '')) end.status = 'skipped';
  if (end.error) run.log.write(step.key, errorWithEvidence(end.error), 'err');
  if (end.status === 'skipped' && !end.error) run.skipped.add(step.key);
  dropStep(run.runId, step.key);
  await stored(() =>
    endStep(run.runId, step.key, end.status === 'paused' ? 'pending' : end.status, end.error),
  );
  return end;
}

/** Runs a hook. Returns its problem as `paused`, or how it failed. */
export async function runHook(run: RunScope, step: PlanStep, hook?: Hook): Promise<StepEnd | undefined> {
  if (!hook) return undefined;
  const scope = stopScope(run.signal, HOOK_MS);
  const ctx: HookContext = {
    ...runContext(run, scope.signal),
    step: { ...step, timeoutMs: HOOK_MS },
    reverse: (reversal) =>
      run.watch.inTurn(ctx, () =>
        reverse(reversal, { ...run, signal: scope.signal }, (signal) => runContext(run, signal)),
      ),
    async guard(other) {
      const problem = await run.hooks?.before?.(other)?.({ ...ctx, step: { ...other, timeoutMs: HOOK_MS } });
      if (problem) throw problem;
    },
  };
  const end = await awaitWithGrace(
    scope.run(() => reconnecting(run, ctx, () => hook(ctx))),
    scope.signal,
    run.stopGraceMs,
  )
    .then(
      (problem): StepEnd | undefined => problem && { status: 'paused', error: runError(problem, run.redact) },
    )
    .catch((error: unknown) => stepEndFor(error, scope.signal, run.redact))
    .finally(scope.end)
    .finally(noteQuiet(run, step, true));
  if (end?.error) run.log.write(null, errorWithEvidence(end.error), 'err');
  return end;
}

async function performStep(run: RunScope, step: PlanStep): Promise<StepEnd> {
  const pause = new AbortController();
  const unwatch = onPauseRequest(run, step, () => pause.abort(new StopError('cancel')));
  const scope = stopScope(AbortSignal.any([run.signal, pause.signal]), step.timeoutMs);
  const tracker = trackProgress((progress) => touchStep(run.runId, step.key, progress), scope.renew);
  const ctx = contextOf(run, step, scope.signal, tracker);
  const once = (): Promise<'succeeded' | 'skipped'> => checkThenApply(run, ctx);
  try {
    const status = await awaitWithGrace(
      scope.run(() =>
        watchProgress(tracker.onActivity, mayRepeat(step) ? () => reconnecting(run, ctx, once) : once),
      ),
      scope.signal,
      run.stopGraceMs,
    );
    return { status };
  } catch (error) {
    if (pausesRun(error)) return { status: 'paused', error: runError(error, run.redact) };
    const isPause =
      !run.signal.aborted && pause.signal.aborted && scope.signal.reason === pause.signal.reason;
    return isPause ? { status: 'paused' } : stepEndFor(error, scope.signal, run.redact);
  } finally {
    unwatch();
    scope.end();
  }
}

async function checkThenApply(run: RunScope, ctx: ActionContext): Promise<'succeeded' | 'skipped'> {
  const bound = bindStep(ctx.step);
  const isDone = (await retryTimedOut(async () => bound.check?.(ctx), ctx.signal)) === 'done';
  if (!isDone) ctx.signal.throwIfAborted();
  await run.watch.around(ctx, isDone ? undefined : bound.apply, run.hooks);
  return isDone ? 'skipped' : 'succeeded';
}

function runContext(run: RunScope, signal: AbortSignal): Omit<ActionContext, 'step'> {
  return {
    runId: run.runId,
    clusterId: run.clusterId,
    signal,
    log: (text, stream = 'info') => run.log.write(null, text, stream),
    progress: () => undefined,
    connect: (hostId) => run.connections.get(hostId, signal),
    runWait: run.runWait,
    reconnect: (hostId) => run.connections.reload(hostId),
  };
}

function contextOf(
  run: RunScope,
  step: PlanStep,
  signal: AbortSignal,
  tracker: ProgressTracker,
): ActionContext {
  return {
    ...runContext(run, signal),
    step,
    log: (text, stream = 'info') => run.log.write(step.key, text, stream),
    progress: (done, total, unit, partitions) =>
      tracker.onCount({ done, total, unit, ...(partitions && { partitions }) }),
  };
}

/** Checks after the last step that all expected nodes are running, and outlive the sessions that started them. Returns the failure, if any. */
export async function checkOutcome(run: RunScope): Promise<StepEnd[]> {
  const scope = stopScope(run.signal, OUTCOME_MS);
  try {
    const closed = Promise.all(run.watch.startedOn().map((id) => logOut(run.connections, id, scope.signal)));
    const finished = closed.then(() => run.watch.finish(runContext(run, scope.signal)));
    await awaitWithGrace(finished, scope.signal, run.stopGraceMs);
    return [];
  } catch (error) {
    const end = stepEndFor(error, scope.signal, run.redact);
    if (end.error) run.log.write(null, errorWithEvidence(end.error), 'err');
    return [end];
  } finally {
    scope.end();
  }
}

function stepEndFor(error: unknown, signal: AbortSignal, redact: Redact): StepEnd {
  const stop = signal.aborted && isStopError(signal.reason) ? signal.reason : undefined;
  if (stop?.stopCause === 'cancel') return { status: 'cancelled' };
  if (stop?.stopCause === 'shutdown') return { status: 'interrupted' };
  if (stop && !isMoreSpecific(error))
    return { status: 'failed', error: runError(withSeen(stop, error), redact) };
  const isLeftOut = isAppError(error) && error.code === 'STEP-LEFT-OUT';
  return { status: isLeftOut ? 'skipped' : 'failed', error: runError(error, redact) };
}

/** An action's own error about what it waited for is more informative than the deadline's. */
function isMoreSpecific(error: unknown): boolean {
  return isAppError(error) && !isStopError(error) && !['SSH-CANCELLED', 'SSH-TIMEOUT'].includes(error.code);
}

function withSeen(stop: StopError, error: unknown): StopError {
  const seen = isAppError(error) ? error.detail.seen : undefined;
  return seen && error !== stop ? new StopError(stop.stopCause, `${stop.detail.seen ?? ''}\n${seen}`) : stop;
}

function errorWithEvidence(error: RunError): Text {
  const { en, zh } = errorLine(error);
  const seen = error.seen ? `\n${error.seen}` : '';
  return { en: en + seen, zh: zh + seen };
}
