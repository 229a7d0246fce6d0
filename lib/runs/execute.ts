import 'server-only';
import type { AppError } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { joiningKinds } from '@/lib/state/operation-table';
import type { ActionContext } from './action';
import { loadTargets, RunConnections, runRedactor } from './connections';
import type { RunDeps } from './deps';
import { type Redact, runError } from './error-view';
import { isLong } from './footprint';
import { combineHooks } from './hooks';
import { withLeftOut } from './left-out-stages';
import { livePlans } from './live';
import { RunLog } from './log';
import { skippedLine } from './log-words';
import { isBoundary } from './pause-points';
import { takePauseRequest } from './pause-request';
import { awaitingUser } from './pausing';
import type { Plan, PlanStage } from './plan';
import { planHosts, planSteps } from './plan-schema';
import { stored } from './retry-write';
import { hooksFor } from './rules';
import { runStage } from './stage';
import { inStartsTurn } from './start-beside';
import { afterStartBeside, checkOutcome, type RunScope, runHook, type StepEnd } from './step';
import { isStopError } from './stop';
import { claimRun, finishRun, type RunEnd, saveLostNodes } from './store';
import { storedPlan } from './stored-plan';
import { isDone } from './transitions';
import { withUndo } from './undo-advice';
import type { PauseRequest, RunError } from './view';
import { waitRunner, withSkippedWaits } from './wait-runner';
import { type LostNode, RunWatch } from './watch';

type ClaimedRun = NonNullable<Awaited<ReturnType<typeof claimRun>>>;
interface End {
  end: RunEnd;
  error?: RunError;
}

/** The safety rules also look at hosts on which the plan has no step. */
async function hostsOf(clusterId: string): Promise<string[]> {
  const rows = await db().clusterHost.findMany({ where: { clusterId }, select: { hostId: true } });
  return rows.map(({ hostId }) => hostId);
}

/** Claims a queued run, executes its stored plan from the first step that is not done, and stores how it ended. */
export async function executeRun(runId: string, signal: AbortSignal, deps: RunDeps): Promise<void> {
  const run = await claimRun(runId);
  if (!run) return;
  let redact: Redact = (text) => text;
  let end: End;
  try {
    const plan = storedPlan(run);
    // A copy, so that no reader can change what is executed.
    livePlans().set(runId, structuredClone(plan));
    const [targets, secrets] = await Promise.all([
      hostsOf(run.clusterId).then((others) => loadTargets(planHosts(plan), deps, others)),
      deps.clusterSecrets(run.clusterId),
    ]);
    redact = runRedactor(targets.values(), secrets, plan);
    const connections = new RunConnections(targets, deps, signal);
    const log = await RunLog.open({ runId, redact, capLines: deps.logCapLines });
    const { clusterId } = run;
    const { stopGraceMs, reconnectMs } = deps;
    const admitsStart = run.lane === 'exclusive' && isLong(plan);
    const skipped = new Set<string>();
    const scope = { runId, clusterId, plan, admitsStart, signal, log, connections, redact, skipped };
    const work = (): Promise<End> =>
      sharingSessions(() => runPlan({ ...scope, stopGraceMs, reconnectMs }, run));
    try {
      const waiter = { clusterId, signal, log: (text: Text) => log.write(null, text) };
      end = await (joiningKinds.includes(run.kind) ? inStartsTurn(waiter, plan, work) : work());
      if (end.end === 'failed' && end.error) end.error = await withUndo(runId, plan, end.error);
      if (skipped.size > 0) log.write(null, skippedLine(skipped.size));
    } finally {
      connections.close();
      await log.close();
    }
  } catch (error) {
    end = { end: 'failed', error: runError(error, redact) };
  }
  livePlans().delete(runId);
  await stored(() => finishRun(runId, end.end, end.error));
}

async function runPlan(shared: Omit<RunScope, 'watch' | 'hooks' | 'runWait'>, run: ClaimedRun): Promise<End> {
  const { plan } = shared;
  const done = new Set(run.steps.filter((step) => isDone(step.status)).map((step) => step.key));
  const lost = (run.lostNodes ?? []) as unknown as LostNode[];
  const saveLost = (nodes: LostNode[]) => stored(() => saveLostNodes(run.id, nodes));
  const begun = new Set(run.steps.filter(({ attempt }) => attempt > 0).map(({ key }) => key));
  const watch = new RunWatch(plan, (key) => done.has(key), lost, saveLost, shared.admitsStart);
  const scope = {
    ...shared,
    watch,
    // A wait gets half the step's grace period, so that its failure is stored before the run ends.
    runWait: waitRunner(run.attempt, shared.redact, shared.stopGraceMs / 2),
    hooks: combineHooks(
      hooksFor(
        plan,
        (key) => begun.has(key),
        (key) => done.has(key),
      ),
    ),
  };
  scope.log.write(
    null,
    run.attempt > 1
      ? { en: `resumed, attempt ${run.attempt}`, zh: `继续执行，第 ${run.attempt} 次` }
      : { en: 'started', zh: '开始执行' },
  );
  const end = await runStages(scope, done, begun);
  if (end.end === 'succeeded') return end;
  const { runId, clusterId } = scope;
  const log: ActionContext['log'] = (text, stream) => scope.log.write(null, text, stream);
  const halted = withWarning(scope, end, await scope.hooks?.afterHalt?.({ runId, clusterId, log }));
  return end.end === 'cancelled'
    ? withWarning(scope, halted, await scope.hooks?.afterCancel?.(scope))
    : halted;
}

function withWarning(scope: RunScope, end: End, warning: AppError | undefined): End {
  if (!warning) return end;
  scope.log.write(null, warning.text);
  const own = runError(warning, scope.redact);
  return {
    end: end.end,
    error: end.error ? { ...end.error, text: joinTexts(end.error.text, own.text) } : own,
  };
}

async function runStages(scope: RunScope, done: Set<string>, begun: Set<string>): Promise<End> {
  const { plan } = scope;
  for (const [at, stage] of plan.stages.entries()) {
    const bad = await runStage(scope, stage, (key) => done.has(key));
    const stopped = haltAfterStage(scope.signal, bad);
    if (stopped?.end === 'paused' && !stopped.error)
      return requestedEnd(scope, (await takePauseRequest(scope.runId)) ?? 'pause');
    if (stopped) return afterFailure(scope, stage, stopped);
    const waits = stage.awaitsUser && (await awaitingUser(scope.runId, stage.key));
    if (waits) {
      scope.log.write(null, waits.text);
      return { end: 'paused', error: runError(waits, scope.redact) };
    }
    const request = isBoundary(plan, at, (key) => begun.has(key))
      ? await takePauseRequest(scope.runId)
      : undefined;
    if (request) return requestedEnd(scope, request);
  }
  return finalChecks(scope, plan);
}

/** Lets the rules clean up. The first error stays the run's error, unless a rule throws its own. */
async function afterFailure(scope: RunScope, { steps: [step] }: PlanStage, stopped: End): Promise<End> {
  if (stopped.end !== 'failed' || !stopped.error || !step) return stopped;
  const error = { ...stopped.error };
  const own = await runHook(scope, step, async (ctx) => {
    const note = await scope.hooks?.afterFailure?.(ctx);
    if (!note) return undefined;
    ctx.log(note);
    error.text = joinTexts(error.text, { en: scope.redact(note.en), zh: scope.redact(note.zh) });
  });
  return (own && haltAfterStage(scope.signal, [{ error, ...own }])) ?? { end: 'failed', error };
}

async function finalChecks(scope: RunScope, plan: Plan): Promise<End> {
  await afterStartBeside(scope);
  const last = planSteps(plan).at(-1);
  const after = last && (await runHook(scope, last, scope.hooks?.after));
  const bad = after && after.status !== 'paused' ? [after] : await checkOutcome(scope);
  return (
    (bad.length > 0 && haltAfterStage(scope.signal, bad)) || {
      end: 'succeeded',
      error: await withSkippedWaits(scope.runId, await withLeftOut(scope.runId, plan, after?.error)),
    }
  );
}

function requestedEnd({ log }: RunScope, request: PauseRequest): End {
  if (request === 'cancel') return { end: 'cancelled' };
  log.write(null, { en: 'paused as requested', zh: '已按要求在此暂停' });
  return { end: 'paused' };
}

/** Reports a failure even if a stop followed it; the stored cancel still decides the run's state. */
function haltAfterStage(signal: AbortSignal, bad: StepEnd[]): End | undefined {
  const error = bad.find((end) => end.error)?.error;
  if (signal.aborted)
    return { end: causeOf(signal) === 'cancel' ? 'cancelled' : 'interrupted', ...(error ? { error } : {}) };
  const end = bad.every(({ status }) => status === 'paused') ? 'paused' : 'failed';
  return bad.length > 0 ? { end, ...(error ? { error } : {}) } : undefined;
}

function causeOf(signal: AbortSignal) {
  return isStopError(signal.reason) ? signal.reason.stopCause : 'shutdown';
}
