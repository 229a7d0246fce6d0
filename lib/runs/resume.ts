import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import { releaseRun } from '@/lib/platform/settings/restore-hold';
import { accept, acceptedDetails } from './accepted';
import { activeError, isUniqueViolation, requireNoOverlap, runNotFound } from './conflict';
import { nudgeEngine } from './engine';
import { emitRunEvent } from './events';
import { takesDown } from './footprint';
import { type Clearance, guardAdmission, guardQueue, guardResume } from './guards';
import { position } from './order';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';
import { kindsWith } from './policy';
import { effectsOf, traitsOf, withPlanTime } from './registry';
import { addStoppedTime } from './stopped-time';
import { auditRun, json, moveRun, moveSteps } from './store';
import { storedPlan } from './stored-plan';
import { superseded, supersededBy } from './superseded';
import { isDone, resumableStatuses } from './transitions';
import type { RunStatus, StepStatus } from './view';

interface ResumeInput {
  runId: string;
  actor: Actor;
  /** Keys of the findings that the user accepted for this attempt. */
  accepted?: string[];
  clearance?: Clearance;
  /** Further rows to store in the same transaction. */
  also?(tx: Tx, runId: string): Promise<void>;
}

/** Requeues a paused, interrupted, failed or cancelled run with its stored plan. Completed steps are kept; the others are checked before they are applied. If nodes were started or stopped since, an unrecorded change is rechecked from its first step. Throws RUN-NOT-RESUMABLE, RUN-SUPERSEDED, RUN-ACTIVE, NOT-FOUND and guard errors. */
export async function resumeRun(input: ResumeInput): Promise<void> {
  const { runId } = input;
  const run = await db().run.findUnique({
    where: { id: runId },
    select: { id: true, clusterId: true, kind: true, status: true, endedAt: true, ...position },
  });
  if (!run) throw runNotFound();
  await refuseSuperseded(run);
  try {
    await db().$transaction((tx) => requeue(tx, input));
  } catch (error) {
    throw isUniqueViolation(error) ? await activeError(run, error) : error;
  }
  emitRunEvent({ runId, what: 'changed' });
  nudgeEngine();
}

interface RemainingWork {
  clusterId: string;
  status: string;
  attempt: number;
  /** The stages that are left, as change control and the user see them. */
  plan: Plan;
  whole: Plan;
  /** The steps of `whole` that would run, including starts that are repeated. */
  pending: PlanStep[];
}

/** Returns a run with the steps that resuming it would execute. Changes nothing, and throws as `resumeRun`. */
export async function remainingWork(runId: string): Promise<RemainingWork> {
  const run = await db().run.findUnique({ where: { id: runId }, include: { steps: true } });
  if (!run) throw runNotFound();
  await refuseSuperseded(run);
  await guardResume(db(), runId);
  const { clusterId, status, attempt } = run;
  if (!resumableStatuses.includes(status as RunStatus)) throw notResumable();
  const plan = storedPlan(run);
  if (await mustRecheck(db(), run, plan)) {
    const whole = plannedAt(plan, steadyNow().toISOString());
    return { clusterId, status, attempt, plan, whole, pending: planSteps(whole) };
  }
  const left = unfinished(run, plan);
  const keys = new Set([...planSteps(left).map(({ key }) => key), ...unprovenStarts(run, plan)]);
  const pending = planSteps(plan).filter(({ key }) => keys.has(key));
  return { clusterId, status, attempt, plan: left, whole: plan, pending };
}

/** Returns the keys of the completed steps whose results may be out of date. */
function expired({ steps }: Resumed, plan: Plan): string[] {
  const byKey = new Map(steps.map((step) => [step.key, step]));
  const all = planSteps(plan);
  const isFinished = ({ key }: PlanStep): boolean => isDone(byKey.get(key)?.status ?? 'pending');
  const hasBegun = (step: PlanStep): boolean => (byKey.get(step.key)?.attempt ?? 0) > 0;
  const movesNodes = (step: PlanStep): boolean => takesDown(step) || effectsOf(step).starts.length > 0;
  const since = all.slice(all.findLastIndex((step) => movesNodes(step) && hasBegun(step)) + 1);
  const first = since.findIndex((step) => traitsOf(step).expires && isFinished(step));
  // These results are needed only for a later stop, so without one they are not repeated.
  if (first < 0 || !since.slice(first).some(takesDown)) return [];
  return since.slice(first).flatMap((step) => (isFinished(step) ? step.key : []));
}

function unfinished(run: Resumed, plan: Plan): Plan {
  const done = new Set(run.steps.filter(({ status }) => isDone(status)).map(({ key }) => key));
  for (const key of expired(run, plan)) done.delete(key);
  const stages = plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.filter(({ key }) => !done.has(key)),
  }));
  return { ...plan, stages: stages.filter((stage) => stage.steps.length > 0) };
}

async function requeue(tx: Tx, { runId, actor, accepted, clearance, also }: ResumeInput): Promise<void> {
  const fresh = { endedAt: null, error: Prisma.DbNull, cancelRequestedAt: null, cancelRequestedBy: null };
  await guardResume(tx, runId);
  const run = await tx.run.findUniqueOrThrow({ where: { id: runId }, include: { steps: true } });
  const plan = storedPlan(run);
  await guardQueue(tx, run.clusterId, plan);
  if (resumableStatuses.includes(run.status as RunStatus)) await requireNoOverlap(tx, run);
  await clearPauseRequest(tx, runId);
  const startsOver = await mustRecheck(tx, run, plan);
  const next = {
    ...fresh,
    attempt: { increment: 1 },
    note: actor.note || run.note,
    ...(startsOver && { plan: json(plannedAt(plan, steadyNow().toISOString())) }),
  };
  if (!(await moveRun(tx, runId, 'queued', next))) throw notResumable();
  await addStoppedTime(tx, run);
  const { clusterId, status: resumedFrom } = run;
  const remaining = startsOver ? plan : unfinished(run, plan);
  await guardAdmission(tx, { clusterId, runId, plan: remaining, actor, resumedFrom, clearance });
  const which = { runId, ...(startsOver && { from: ENDED }) };
  const reset = { startedAt: null, endedAt: null, error: Prisma.DbNull };
  await moveSteps(tx, which, 'pending', reset);
  for (const key of [...unprovenStarts(run, plan), ...expired(run, plan)])
    await moveSteps(tx, { runId, key, from: ENDED }, 'pending', reset);
  if (accepted?.length) await accept(runId, accepted, tx);
  await auditRun(
    tx,
    runId,
    { action: 'run.resume', outcome: 'begun', details: acceptedDetails(accepted) },
    actor,
  );
  await releaseRun(tx, runId);
  await also?.(tx, runId);
}

const ENDED: StepStatus[] = ['succeeded', 'skipped', 'failed', 'cancelled', 'interrupted', 'running'];

type Resumed = Prisma.RunGetPayload<{ include: { steps: true } }>;

/** A node is online before it has loaded its jobs, so it can exit after the step that started it has succeeded. */
function unprovenStarts({ steps }: Resumed, plan: Plan): Set<string> {
  const cut = new Set(
    steps.filter(({ status, attempt }) => attempt > 0 && !isDone(status)).map(({ key }) => key),
  );
  const startOf = new Map<string, string>();
  const keys = planSteps(plan).flatMap((step) => {
    const { starts, awaits } = effectsOf(step);
    for (const alias of starts) startOf.set(alias, step.key);
    return cut.has(step.key) ? awaits.flatMap((alias) => startOf.get(alias) ?? []) : [];
  });
  return new Set(keys);
}

/** If the cluster was started since, nodes that the change stopped may be running again, so its completed steps no longer hold. */
async function mustRecheck(
  tx: Tx,
  { id, clusterId, endedAt, steps }: Resumed,
  { stages }: Plan,
): Promise<boolean> {
  const records = stages.flatMap((stage) => stage.steps).filter((step) => effectsOf(step).commits);
  const isOpen = records.some(({ key }) => !steps.some((step) => step.key === key && isDone(step.status)));
  if (!isOpen || !endedAt) return false;
  const since = {
    id: { not: id },
    clusterId,
    kind: { in: kindsWith(['start-stop']) },
    createdAt: { gt: endedAt },
  };
  return (await tx.run.count({ where: since })) > 0;
}

/** Nodes that were started before the change was in force do not count as restarted for it. */
function plannedAt(plan: Plan, time: string): Plan {
  const stages = plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.map((step) => withPlanTime(step, time)),
  }));
  return { ...plan, stages };
}

/** Clears a pause or cancel request that was honoured. If the run was interrupted first, the request still applies. */
async function clearPauseRequest(tx: Tx, runId: string): Promise<void> {
  const where = { id: runId, status: { in: ['paused', 'cancelled'] } };
  await tx.run.updateMany({ where, data: { wish: null, wishBy: null } });
}

async function refuseSuperseded(run: Parameters<typeof supersededBy>[0]): Promise<void> {
  const newer = await supersededBy(run);
  if (!newer) return;
  if (['queued', 'running', 'cancelling'].includes(newer.status))
    throw await activeError({ clusterId: run.clusterId, kind: newer.kind }, undefined);
  throw superseded(newer);
}

function notResumable(): AppError {
  return new AppError('RUN-NOT-RESUMABLE', {
    en: 'You can only resume a paused, failed, cancelled or interrupted run.',
    zh: '只有已暂停、失败、已取消或被中断的任务才能继续。',
  });
}
