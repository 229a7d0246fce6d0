import 'server-only';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { whyRefused } from '@/lib/platform/audit/denied';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { laneOf, type RunKind } from '@/lib/state/operation-table';
import { acceptedDetails } from './accepted';
import { activeError, isUniqueViolation, requireNoOverlap, runNotFound } from './conflict';
import { nudgeEngine } from './engine';
import { emitRunEvent } from './events';
import { type Clearance, guardAdmission, guardCreate, guardQueue } from './guards';
import { following, newestFirst, position } from './order';
import type { Plan } from './plan';
import { parsePlan, planSteps } from './plan-schema';
import { bindStep } from './registry';
import { json } from './store';

export interface CreateRunInput {
  clusterId: string;
  kind: RunKind;
  plan: Plan;
  /** Keys of the findings that the user accepted. */
  accepted?: string[];
  actor: Actor;
  /** What was asked for and what it changes, masked, for the audit entry. */
  asked?: Pick<AuditRecord, 'details' | 'change'>;
  clearance?: Clearance | undefined;
  /** Further rows that belong to the run, stored in its transaction. */
  also?(tx: Tx, runId: string): Promise<void>;
}

/**
 * Stores a run with its steps and audit entry in one transaction, wakes the engine, and returns the run's id.
 * Throws RUN-ACTIVE if the cluster has an active run (the database enforces this), guard errors, RUN-PLAN,
 * RUN-UNKNOWN-ACTION, RUN-BAD-ARGS and NOT-FOUND.
 */
export async function createRun(input: CreateRunInput): Promise<string> {
  const plan = parsePlan(input.plan);
  planSteps(plan).forEach(bindStep);
  const cluster = await db().cluster.findUnique({ where: { id: input.clusterId }, select: { name: true } });
  if (!cluster) throw runNotFound();
  try {
    await guardCreate(input.clusterId, input.kind, plan);
    const runId = await insert(input, plan, cluster.name);
    emitRunEvent({ runId, what: 'changed' });
    nudgeEngine();
    return runId;
  } catch (error) {
    if (isAppError(error)) await auditRefused(input, cluster.name, error);
    if (!isUniqueViolation(error)) throw error;
    const refused = await activeError(input, error);
    await auditRefused(input, cluster.name, refused);
    throw refused;
  }
}

function insert(
  { clusterId, kind, accepted, actor, asked, clearance, also }: CreateRunInput,
  plan: Plan,
  clusterName: string,
): Promise<string> {
  const steps = plan.stages.flatMap((stage) =>
    stage.steps.map((step) => ({ key: step.key, stageKey: stage.key })),
  );
  return db().$transaction(async (tx) => {
    await guardQueue(tx, clusterId, plan);
    await requireNoOverlap(tx, { clusterId, kind });
    const requester = { requestedBy: actor.userName, requestedById: actor.userId ?? null };
    const last = await tx.run.findFirst({ where: { clusterId }, orderBy: newestFirst, select: position });
    const { id: runId } = await tx.run.create({
      data: {
        clusterId,
        kind,
        lane: laneOf(kind),
        plan: json(plan),
        accepted,
        ...requester,
        note: actor.note,
        ...following(last),
      },
      select: { id: true },
    });
    await guardAdmission(tx, { clusterId, runId, plan, actor, clearance });
    await tx.runStep.createMany({ data: steps.map((step, at) => ({ ...step, runId, position: at })) });
    await writeAudit(tx, actor, {
      ...about('cluster', clusterId, clusterName),
      ...asked,
      action: 'run.create',
      outcome: 'begun',
      details: { runId, kind, title: plan.title, ...asked?.details, ...acceptedDetails(accepted) },
    });
    await also?.(tx, runId);
    return runId;
  });
}

/** Records a rejected run in the audit log. */
export async function auditRefused(
  {
    clusterId,
    kind,
    plan,
    actor,
    asked,
  }: Pick<CreateRunInput, 'clusterId' | 'kind' | 'plan' | 'actor' | 'asked'>,
  clusterName: string,
  refused: Pick<AppError, 'code' | 'text'>,
): Promise<void> {
  const details = { kind, title: plan.title, ...asked?.details, ...whyRefused(refused) };
  await writeAudit(db(), actor, {
    ...about('cluster', clusterId, clusterName),
    action: 'run.create',
    outcome: 'refused',
    details,
  });
}
