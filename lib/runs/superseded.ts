// An old plan applied after a newer one would undo it. Reviews, resumes and the advice all use this one rule.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { db, type Tx } from '@/lib/platform/db/client';
import type { ChangeRequest, Run } from '@/lib/platform/db/generated/client';
import { joiningKinds } from '@/lib/state/operation-table';
import { after, newestFirst, oldestFirst, type Position, position } from './order';
import type { PlanSummary } from './outline-view';
import type { Plan } from './plan';
import { policyOf, resumableAfter } from './policy';
import { readablePlan } from './stored-plan';
import { resumableStatuses } from './transitions';

export const OPEN_STATES = ['pending', 'scheduled'];

type Stopped = Pick<Run, 'id' | 'clusterId' | 'kind' | 'status' | 'endedAt'> & Position;
type Newer = Pick<Run, 'id' | 'kind' | 'lane' | 'status' | 'createdAt'> & Partial<Position>;

export const planOf = async (tx: Tx, id: string): Promise<Plan | undefined> =>
  readablePlan(await tx.run.findUnique({ where: { id }, select: { plan: true } }));

/** Returns whether a newer run with this plan keeps a stopped one from being resumed. */
export async function preventsResume(
  tx: Tx,
  { kind, lane, createdAt, clockResets }: Omit<Newer, 'id' | 'status'>,
  plan: () => Promise<Plan | undefined>,
  run: Stopped,
): Promise<boolean> {
  if (lane === 'auxiliary' || resumableAfter(run.kind).includes(kind)) return false;
  // A start beside a run leaves that run's nodes alone, and a paused run has none stopped.
  const overlaps = clockResets === run.clockResets && createdAt < (run.endedAt ?? run.createdAt);
  const isBeside = run.status === 'paused' || overlaps;
  if (joiningKinds.includes(kind) && isBeside) return false;
  const { spares } = policyOf(kind);
  if (!spares) return true;
  const own = await plan();
  const older = await planOf(tx, run.id);
  return !(own && older && spares(own, older));
}

/** Returns the newest run after which this one cannot be resumed, if any. */
export async function supersededBy(run: Stopped, tx: Tx = db()): Promise<Newer | undefined> {
  const { id, clusterId, kind } = run;
  const all = await tx.run.findMany({
    where: {
      clusterId,
      id: { not: id },
      ...after(run),
      kind: { notIn: resumableAfter(kind) },
    },
    select: { id: true, kind: true, lane: true, status: true, ...position },
    orderBy: newestFirst,
  });
  for (const newer of all) if (await preventsResume(tx, newer, () => planOf(tx, newer.id), run)) return newer;
  return undefined;
}

export const superseded = (newer: Pick<Run, 'id'>): AppError =>
  new AppError('RUN-SUPERSEDED', {
    en: 'This run cannot be resumed because a newer run has since been started on the cluster.',
    zh: '该集群此后又发起过其他任务，因此无法继续执行此任务。',
    seen: `run ${newer.id}`,
    remedy: {
      en: 'Start the operation again. Deck skips the steps that are already done.',
      zh: '请重新发起操作，已完成的步骤会自动跳过。',
    },
  });

/** What a request has stored of its review. */
export interface Reviewed {
  summary?: PlanSummary;
  parameters?: [string, string][];
}

/** Returns the id of the run that a request would resume. */
export function resumedBy({
  operation,
  reviewed,
}: Pick<ChangeRequest, 'operation' | 'reviewed'>): string | undefined {
  const { parameters = [] } = (reviewed ?? {}) as Reviewed;
  return operation === 'resume' ? new Map(parameters).get('runId') : undefined;
}

/** A stopped run that is expected to continue, with the open requests to resume it. */
export interface Waiting {
  run: Omit<Run, 'plan'>;
  requests: ChangeRequest[];
}

/** Returns a cluster's paused runs, and those that someone has asked to resume. Some may be superseded already. */
export async function waitingRuns(clusterId: string, tx: Tx = db()): Promise<Waiting[]> {
  const open = await tx.changeRequest.findMany({
    where: { clusterId, operation: 'resume', state: { in: OPEN_STATES } },
  });
  const asked = {
    id: { in: open.flatMap((row) => resumedBy(row) ?? []) },
    status: { in: resumableStatuses },
  };
  const runs = await tx.run.findMany({
    where: { clusterId, OR: [{ status: 'paused' }, asked] },
    omit: { plan: true },
    orderBy: oldestFirst,
  });
  return runs.map((run) => ({ run, requests: open.filter((row) => resumedBy(row) === run.id) }));
}
