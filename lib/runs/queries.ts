import 'server-only';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { joinTexts, type Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import type { Run, RunStep } from '@/lib/platform/db/generated/client';
import type { RunKind } from '@/lib/state/operation-table';
import { mayAbandon } from './abandon';
import { changesOf, GOING_BACK } from './changes';
import { runNotFound } from './conflict';
import { livePlans, liveStep } from './live';
import { observation } from './observations';
import { canPause } from './pause-points';
import type { Plan, PlanStep } from './plan';
import { type Presenter, policyOf } from './policy';
import { isResumable, WENT_BACK } from './resumable';
import { stoppedTime } from './stopped-time';
import { storedHeading, storedPlan } from './stored-plan';
import { supersededBy } from './superseded';
import { isDone, resumableStatuses } from './transitions';
import type { PauseRequest, RunError, RunStatus, RunSummary, RunView, StepStatus, StepView } from './view';
import { waitsOf } from './wait-store';

const cluster = { select: { name: true } } as const;
type StoredRun = Omit<Run, 'plan'> & { steps: Pick<RunStep, 'status'>[]; cluster: { name: string } };

const NOT_ENDED: Text = {
  en: 'The run is still finishing its other steps. First wait until it has ended, or cancel it.',
  zh: '任务的其他步骤尚未结束。请先等待任务结束，或取消任务。',
};

/** A step can fail while others go on, and Deck offers none of its remedies until they have ended. */
const whileRunning = (error: RunError): RunError =>
  error.remedy ? { ...error, remedy: joinTexts(NOT_ENDED, error.remedy) } : error;

async function presenterOf({ kind, clusterId, error, steps }: StoredRun): Promise<Presenter> {
  const hasError = error || steps.some(({ status }) => status === 'failed');
  const own = hasError ? await policyOf(kind).presenter?.(clusterId) : undefined;
  return own ? (each) => own(withRemedies(each)) : withRemedies;
}

/** Returns the data for the run page. Throws NOT-FOUND. */
export async function getRunView(runId: string): Promise<RunView> {
  const live = livePlans().get(runId);
  const run = await db().run.findUnique({
    where: { id: runId },
    omit: { plan: live !== undefined },
    include: { steps: true, cluster },
  });
  if (!run) throw runNotFound();
  const plan = live ?? storedPlan(run);
  const present = await presenterOf(run);
  const byKey = new Map(run.steps.map((step) => [step.key, step]));
  const presenterFor = (row: RunStep | undefined): Presenter =>
    run.status === 'running' && row?.status === 'failed' ? (error) => whileRunning(present(error)) : present;
  const stages = plan.stages.map(({ key, title, parallelism, steps }) => ({
    key,
    title,
    parallelism,
    steps: steps.map((step) => stepView(runId, step, byKey.get(step.key), presenterFor(byKey.get(step.key)))),
  }));
  const isUnderWay = run.status === 'queued' || run.status === 'running';
  const canResume = await isResumable(run);
  const isStopped = resumableStatuses.includes(run.status as RunStatus);
  const isSuperseded = isStopped && !canResume && (await supersededBy(run)) !== undefined;
  const wentBack = isStopped && (await observation(runId, WENT_BACK)) !== undefined;
  const changes = wentBack ? canResume && GOING_BACK : isStopped && changesOf(plan, run.steps, isSuperseded);
  return {
    ...(await summary(run, plan, present)),
    stages,
    ...(changes && { changes }),
    ...(run.wish && { wish: { wish: run.wish as PauseRequest, by: run.wishBy ?? '' } }),
    canWish: isUnderWay && canPause(plan, run.steps, Date.now()),
    canCancel: isUnderWay || run.status === 'paused',
    canResume,
    canAbandon: canResume && mayAbandon(run),
    waits: await waitsOf(runId, run.attempt, canResume),
    serverTime: new Date().toISOString(),
  };
}

export interface RunFilter {
  ids?: string[];
  clusterId?: string | { in: string[] } | undefined;
  limit?: number;
}

/** Returns runs, newest first, at most `limit` (default 50). */
export async function listRuns({ ids, clusterId, limit = 50 }: RunFilter = {}): Promise<RunSummary[]> {
  const where = {
    ...(ids ? { id: { in: ids } } : {}),
    ...(clusterId ? { clusterId } : {}),
  };
  const runs = await db().run.findMany({
    where,
    include: { steps: { select: { status: true } }, cluster },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
    take: limit,
  });
  return Promise.all(runs.map(async (run) => summary(run, storedHeading(run), await presenterOf(run))));
}

/** Returns the stored plan of a run, which the caller must not change. Throws NOT-FOUND. */
export async function getRunPlan(runId: string): Promise<Plan> {
  const live = livePlans().get(runId);
  if (live) return live;
  const run = await db().run.findUnique({ where: { id: runId }, select: { plan: true } });
  if (!run) throw runNotFound();
  return storedPlan(run);
}

async function summary(run: StoredRun, plan: Pick<Plan, 'title'>, present: Presenter): Promise<RunSummary> {
  const problem = run.error ? present(run.error as unknown as RunError) : undefined;
  return {
    id: run.id,
    kind: run.kind as RunKind,
    title: plan.title,
    clusterId: run.clusterId,
    clusterName: run.cluster.name,
    status: run.status as RunStatus,
    attempt: run.attempt,
    requestedBy: run.requestedBy,
    ...(run.cancelRequestedBy ? { cancelRequestedBy: run.cancelRequestedBy } : {}),
    createdAt: run.createdAt.toISOString(),
    ...times(run),
    ...(await stoppedTime(run)),
    ...(problem && (run.status === 'succeeded' ? { warning: problem } : { error: problem })),
    done: run.steps.filter((step) => isDone(step.status)).length,
    total: run.steps.length,
  };
}

function stepView(runId: string, step: PlanStep, row: RunStep | undefined, present: Presenter): StepView {
  const live = row?.status === 'running' ? liveStep(runId, step.key) : undefined;
  return {
    key: step.key,
    title: step.title,
    ...(step.hostId ? { hostId: step.hostId } : {}),
    ...(step.host ? { host: step.host } : {}),
    status: (row?.status ?? 'pending') as StepStatus,
    attempt: row?.attempt ?? 0,
    timeoutMs: step.timeoutMs,
    ...(row ? times(row) : {}),
    ...(row?.error ? { error: present(row.error as unknown as RunError) } : {}),
    ...(live ? { lastOutputAt: live.lastOutputAt.toISOString() } : {}),
    ...(live?.progress ? { progress: live.progress } : {}),
  };
}

function times({ startedAt, endedAt }: { startedAt: Date | null; endedAt: Date | null }) {
  return {
    ...(startedAt ? { startedAt: startedAt.toISOString() } : {}),
    ...(endedAt ? { endedAt: endedAt.toISOString() } : {}),
  };
}
