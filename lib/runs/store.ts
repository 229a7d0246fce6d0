import 'server-only';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { Prisma, type Run } from '@/lib/platform/db/generated/client';
import { emitRunEvent } from './events';
import { storedHeading } from './stored-plan';
import { runFrom, stepFrom } from './transitions';
import type { RunError, RunStatus, StepStatus } from './view';

type RunData = Omit<Prisma.RunUpdateManyMutationInput, 'status'>;
type StepData = Omit<Prisma.RunStepUpdateManyMutationInput, 'status'>;
type Runs = Pick<Tx, 'run'>;
type Steps = Pick<Tx, 'runStep'>;

/** Returns a value in the form of a JSON column. */
export function json(value: unknown): Prisma.InputJsonValue {
  return JSON.parse(JSON.stringify(value)) as Prisma.InputJsonValue;
}

/** Moves a run to a state if the transition is allowed. Returns whether it moved. */
export async function moveRun(tx: Runs, runId: string, to: RunStatus, data: RunData = {}): Promise<boolean> {
  const where = { id: runId, status: { in: runFrom[to] } };
  return (await tx.run.updateMany({ where, data: { ...data, status: to } })).count === 1;
}

/** Moves one step, or all steps of a run, to a state where the transition is allowed. Returns how many moved. */
export async function moveSteps(
  tx: Steps,
  where: { runId: string; key?: string; from?: StepStatus[] },
  to: StepStatus,
  data: StepData = {},
): Promise<number> {
  const { from = stepFrom[to], ...which } = where;
  return (
    await tx.runStep.updateMany({ where: { ...which, status: { in: from } }, data: { ...data, status: to } })
  ).count;
}

/** Claims a queued run for execution. Returns its row, or undefined if its state changed first. */
export async function claimRun(runId: string) {
  const before = await db().run.findUnique({ where: { id: runId }, include: { steps: true } });
  if (!before) return undefined;
  const moved = await moveRun(db(), runId, 'running', { startedAt: before.startedAt ?? new Date() });
  if (moved) emitRunEvent({ runId, what: 'changed' });
  return moved ? before : undefined;
}

export async function saveLostNodes(runId: string, nodes: readonly object[]): Promise<void> {
  await db().run.update({ where: { id: runId }, data: { lostNodes: json(nodes) } });
}

/** Records that a step has started. Returns false if it is no longer pending, or if its cluster has a run that matches `unless`. */
export async function startStep(runId: string, key: string, unless?: Prisma.RunWhereInput): Promise<boolean> {
  const data = { startedAt: new Date(), endedAt: null, error: Prisma.DbNull, attempt: { increment: 1 } };
  const move = (tx: Steps): Promise<number> => moveSteps(tx, { runId, key }, 'running', data);
  const moved = unless
    ? await db().$transaction(async (tx) => ((await tx.run.count({ where: unless })) > 0 ? 0 : move(tx)))
    : await move(db());
  emitRunEvent({ runId, what: 'step' });
  return moved === 1;
}

/** Records the outcome of a running step. One that a pause has cut short is pending again. */
export async function endStep(runId: string, key: string, to: StepStatus, error?: RunError): Promise<void> {
  await moveSteps(db(), { runId, key }, to, {
    ...(to === 'pending' ? { startedAt: null } : { endedAt: new Date() }),
    ...(error ? { error: json(error) } : {}),
  });
  emitRunEvent({ runId, what: 'step' });
}

export type RunEnd = 'succeeded' | 'failed' | 'paused' | 'cancelled' | 'interrupted';

/**
 * Finishes a run and writes its audit entry. A cancel that was stored first wins over success and failure. Returns
 * the final state, or undefined if the run had already finished.
 */
export async function finishRun(runId: string, end: RunEnd, error?: RunError): Promise<RunEnd | undefined> {
  const data = { endedAt: new Date(), ...(error ? { error: json(error) } : {}) };
  const result = await db().$transaction(async (tx) => {
    const reached = await moveToEnd(tx, runId, end, data);
    if (!reached) return undefined;
    await moveSteps(tx, { runId }, reached === 'cancelled' ? reached : 'interrupted', {
      endedAt: new Date(),
    });
    if (reached === 'succeeded') await noteDeployed(tx, runId);
    await auditRun(tx, runId, {
      action: `run.${reached}`,
      outcome: reached === 'succeeded' || reached === 'paused' ? 'ok' : 'failed',
      ...(error ? { details: { code: error.code } } : {}),
    });
    return reached;
  });
  emitRunEvent({ runId, what: 'changed' });
  return result;
}

async function moveToEnd(tx: Tx, runId: string, end: RunEnd, data: RunData): Promise<RunEnd | undefined> {
  if (await moveRun(tx, runId, end, data)) return end;
  return (await moveRun(tx, runId, 'cancelled', data)) ? 'cancelled' : undefined;
}

/** Runs of only the wizard's first steps leave the cluster a draft. */
async function noteDeployed(tx: Tx, runId: string): Promise<void> {
  const { clusterId, plan } = await tx.run.findUniqueOrThrow({
    where: { id: runId },
    select: { clusterId: true, plan: true },
  });
  if (!storedHeading({ plan }).complete) return;
  await tx.cluster.updateMany({
    where: { id: clusterId, deployedAt: null },
    data: { deployedAt: new Date() },
  });
}

/** Returns who requested a run, with its note. */
export function requesterOf({
  requestedBy,
  requestedById,
  note,
}: Pick<Run, 'requestedBy' | 'requestedById' | 'note'>): Actor {
  return { userName: requestedBy, ...(requestedById && { userId: requestedById }), ...(note && { note }) };
}

/** Adds the audit row of what a run has done to its cluster, in the name of its requester. */
export async function auditRunEffect(
  tx: Tx,
  runId: string,
  action: AuditRecord['action'],
  details: Record<string, unknown>,
): Promise<void> {
  const run = await tx.run.findUniqueOrThrow({
    where: { id: runId },
    omit: { plan: true },
    include: { cluster: { select: { name: true } } },
  });
  await writeAudit(tx, requesterOf(run), {
    action,
    ...about('cluster', run.clusterId, run.cluster.name),
    details: { ...details, runId },
  });
}

/** Adds the audit row of a run's change, by its requester unless someone else is named. It has the run's note, unless the actor gives one. */
export async function auditRun(tx: Tx, runId: string, record: AuditRecord, actor?: Actor): Promise<void> {
  const run = await tx.run.findUniqueOrThrow({
    where: { id: runId },
    include: { cluster: { select: { name: true } } },
  });
  const { title } = storedHeading(run);
  await writeAudit(tx, actor ?? requesterOf(run), {
    ...about('cluster', run.clusterId, run.cluster.name),
    ...record,
    details: { runId, kind: run.kind, title, ...(run.note && { note: run.note }), ...record.details },
  });
}
