import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { db, type Tx } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { joiningKinds, laneOf } from '@/lib/state/operation-table';
import { activeRuns } from './active-runs';
import { isLong } from './footprint';
import { storedHeading } from './stored-plan';
import { blockingRuns } from './transitions';

/** Returns whether a write violated a unique constraint. */
export function isUniqueViolation(error: unknown): boolean {
  return error instanceof Prisma.PrismaClientKnownRequestError && error.code === 'P2002';
}

/** The database lets a start overlap an exclusive run. Throws RUN-ACTIVE unless that run is long, and came first. */
export async function requireNoOverlap(tx: Tx, run: { clusterId: string; kind: string }): Promise<void> {
  const lane = laneOf(run.kind);
  if (lane !== 'exclusive' && lane !== 'urgent') return;
  const others = await activeRuns(run.clusterId, [lane === 'exclusive' ? 'urgent' : 'exclusive'], tx);
  if (others.some(({ plan }) => !joiningKinds.includes(run.kind) || !plan || !isLong(plan)))
    throw await activeError(run, undefined, tx);
}

/** Returns RUN-ACTIVE with the active run that blocks a run of this kind, who requested it and when. */
export async function activeError(
  { clusterId, kind }: { clusterId: string; kind: string },
  cause: unknown,
  tx: Tx = db(),
): Promise<AppError> {
  const run = await tx.run.findFirst({
    where: { clusterId, ...blockingRuns, ...(laneOf(kind) === 'auxiliary' && { lane: 'auxiliary' }) },
    // If two runs overlap, report the urgent one: it blocks every run except another background run.
    orderBy: { lane: 'desc' },
  });
  const title = run ? storedHeading(run).title : { en: 'another run', zh: '其他任务' };
  const by = run?.requestedBy ?? '?';
  const since = run?.createdAt.toISOString() ?? '?';
  return new AppError('RUN-ACTIVE', {
    en: `This cluster is busy: "${title.en}", started by ${by}, has not finished yet.`,
    zh: `该集群正忙：${by} 发起的“${title.zh}”尚未结束。`,
    ...(run ? { seen: `run ${run.id}, ${run.status}, since ${since}` } : {}),
    remedy: {
      en: 'Wait for the cluster’s current run to finish, or cancel that run. Then try again.',
      zh: '请等待集群当前的任务结束，或取消该任务，然后重试。',
    },
    cause,
  });
}

/** Returns the error for a run or cluster that does not exist. */
export function runNotFound(): AppError {
  return new AppError('NOT-FOUND', {
    en: 'This run or its cluster does not exist. It may have been removed.',
    zh: '该任务或其集群不存在，可能已被移除。',
  });
}
