import 'server-only';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { latestCredible } from '@/lib/core/time/clock';
import { scheduleActor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { isAbandoned } from '@/lib/runs/abandon';
import { newestFirst } from '@/lib/runs/order';
import { kindsWith } from '@/lib/runs/policy';
import { storedHeading } from '@/lib/runs/stored-plan';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunError, RunStatus } from '@/lib/runs/view';
import { joiningKinds } from '@/lib/state/operation-table';
import { type EndedRun, type Facts, hasStopped } from './types';

/** An alert is not about a run that ended this long before it. */
const BEFORE_ALERT_MS = 3_600_000;

/** The channels are told of a freeze that holds a run, and a review names the run that it ends. */
const PLANNED_PAUSES = ['RUN-HELD-BY-FREEZE', 'RUN-AWAITS-GO-AHEAD', 'RUN-SUPERSEDED'];

/** The others have alerts of their own, which another policy's run does not clear. */
const REPORTED: Prisma.RunWhereInput = {
  kind: { notIn: ['scheduled-backup', 'table-backup'] },
  NOT: { kind: 'offsite-copy', requestedBy: scheduleActor.userName },
};

/**
 * Only a newer run of the same group makes up for a failure: a change for a change, and a backup for a backup. An
 * operation that is still unfinished has not been made up for.
 */
const groups = (unfinished: string[]): Prisma.RunWhereInput[] => [
  ...unfinished.map((id) => ({ AND: REPORTED, id })),
  { AND: REPORTED, kind: { notIn: [...kindsWith(['none']), 'backup'] } },
  { OR: [{ kind: 'backup' }, { kind: 'scheduled-backup', status: 'succeeded' }] },
];

async function latestRun(
  clusterId: string,
  among: Prisma.RunWhereInput,
  now: number,
): Promise<(EndedRun & { kind: string; createdAt: number; code?: string }) | undefined> {
  const run = await db().run.findFirst({
    where: { ...among, clusterId, createdAt: { lte: latestCredible(now) } },
    orderBy: newestFirst,
    select: {
      id: true,
      kind: true,
      cancelRequestedAt: true,
      status: true,
      plan: true,
      createdAt: true,
      endedAt: true,
      error: true,
    },
  });
  if (!run || activeStatuses.some((status) => status === run.status)) return undefined;
  const { title } = storedHeading(run);
  const error = run.error as unknown as RunError | null;
  const at = (run.endedAt ?? run.createdAt).getTime();
  const isExpected = isAbandoned(run) || PLANNED_PAUSES.includes(error?.code ?? '');
  return {
    id: run.id,
    kind: run.kind,
    createdAt: run.createdAt.getTime(),
    title,
    status: run.status as RunStatus,
    at,
    isExpected,
    ...(error && { why: error.text, code: error.code }),
  };
}

/** Returns the last run, or an older one that stopped during or after it. A start does not end a pause either. */
async function lastReported(clusterId: string, now: number): Promise<EndedRun | undefined> {
  const last = await latestRun(clusterId, REPORTED, now);
  if (!last || hasStopped(last)) return last;
  const OR = [{ endedAt: { gt: new Date(last.createdAt), lte: latestCredible(now) } }, { status: 'paused' }];
  const older = await latestRun(
    clusterId,
    { AND: REPORTED, OR, id: { not: last.id }, lane: 'exclusive' },
    now,
  );
  if (!older || !hasStopped(older)) return last;
  // A held run gets its reason when the freeze ends, long after it paused.
  const isNews = older.at > last.createdAt || older.code === 'RUN-NOT-RESUMED';
  return isNews || joiningKinds.includes(last.kind) ? older : last;
}

export async function endedRuns(
  clusterId: string,
  now: number,
): Promise<Pick<Facts, 'lastRun' | 'earlierFailure'>> {
  const lastRun = await lastReported(clusterId, now);
  if (!lastRun) return {};
  const where = { clusterId, rule: 'run-failed', clearedAt: null };
  const alert = !hasStopped(lastRun) && (await db().alert.findFirst({ where, select: { raisedAt: true } }));
  if (!alert) return { lastRun };
  const unfinished = (await recordedState(clusterId)).unfinished.flatMap(({ run }) => run?.id ?? []);
  for (const group of groups(unfinished)) {
    const run = await latestRun(clusterId, group, now);
    if (run && hasStopped(run) && run.at > alert.raisedAt.getTime() - BEFORE_ALERT_MS)
      return { lastRun, earlierFailure: run };
  }
  return { lastRun };
}
