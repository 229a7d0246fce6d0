import 'server-only';
import { type AppError, toAppError } from '@/lib/core/errors';
import { logger } from '@/lib/core/logger';
import { db } from '@/lib/platform/db/client';
import type { BackupPolicy, RestorePoint } from '@/lib/platform/db/generated/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { json } from '@/lib/runs/store';
import { restoreDrill } from '@/lib/table-backups/restore/drill';
import { type DrillReport, newestPoint } from '@/lib/table-backups/restore/drill-report';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import { nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import { scheduler, startScheduled } from './start';

const RETRY_MS = 60 * 60_000;

/** Records a drill that could not start as a failed one, which shows the reason and raises the alert. Retries add no more rows. */
async function recordRefusal(
  policy: BackupPolicy,
  point: RestorePoint,
  error: AppError,
  now: Date,
): Promise<void> {
  const { id: policyId, clusterId } = policy;
  const { id, takenAt, manifestSha256, databases } = point;
  await db().$transaction(async (tx) => {
    const last = await tx.restoreDrill.findFirst({ where: { policyId }, orderBy: { startedAt: 'desc' } });
    if (last && !last.runId && last.restorePointId === id) return;
    const { name: clusterName } = await tx.cluster.findUniqueOrThrow({
      where: { id: clusterId },
      select: { name: true },
    });
    const { code, text, detail } = error;
    const report: DrillReport = {
      ...{ requestedBy: scheduler.userName, clusterName, nodeAlias: '', serverVersion: '', results: [] },
      point: { id, takenAt: takenAt.toISOString(), manifestSha256, clusterName, policyName: policy.name },
      startError: { code, text, remedy: detail.remedy },
    };
    const paths = (databases as unknown as DatabaseSummary[]).map(({ path }) => path);
    await tx.restoreDrill.create({
      data: {
        ...{ clusterId, policyId, restorePointId: id, databases: paths, report: json(report) },
        ...{ status: 'failed', startedAt: now, endedAt: now },
      },
    });
  });
}

async function startDrill(policy: BackupPolicy, now: Date): Promise<void> {
  const { id: policyId, clusterId, nextDrillAt, drillCron, timeZone } = policy;
  const point = await newestPoint({ clusterId, policyId });
  // The drill stays due until the policy has a restore point.
  if (!point) return;
  const unchanged = { id: policyId, nextDrillAt };
  const next = nextOccurrence(drillCron, timeZone, now);
  const scheduled: typeof restoreDrill = {
    ...restoreDrill,
    // In the run's own transaction, so that a crash neither loses nor repeats a drill.
    async record(tx, it, run) {
      await restoreDrill.record?.(tx, it, run);
      await tx.backupPolicy.updateMany({ where: unchanged, data: { nextDrillAt: next } });
    },
  };
  try {
    await startScheduled(scheduled, { clusterId, pointId: point.id });
  } catch (err) {
    logger().warn({ err, clusterId, policyId }, 'a scheduled restore drill could not start');
    const retry = new Date(Math.min(now.getTime() + RETRY_MS, next?.getTime() ?? Number.POSITIVE_INFINITY));
    await db().backupPolicy.updateMany({ where: unchanged, data: { nextDrillAt: retry } });
    await recordRefusal(policy, point, toAppError(err), now);
  }
}

/** Starts the drills that are due, each on its policy's newest restore point. */
export async function startDueDrills(now: Date): Promise<void> {
  const due = await db().backupPolicy.findMany({
    where: { enabled: true, nextDrillAt: { lte: now } },
    orderBy: [{ nextDrillAt: 'asc' }, { id: 'asc' }],
  });
  for (const policy of due) if (!(await isHeld('drill', policy.id))) await startDrill(policy, now);
}
