import 'server-only';
import type { AppError } from '@/lib/core/errors/errors';
import { latestCredible } from '@/lib/core/time/clock';
import { scheduleActor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { BackupPolicy, RestorePoint } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { restoreDrill } from '@/lib/table-backups/restore/drill';
import { type DrillReport, newestPoint } from '@/lib/table-backups/restore/drill-report';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import { nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import { startScheduled } from './start';
import { runTask, type Task } from './task';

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
    const last = await tx.restoreDrill.findFirst({
      where: { policyId, startedAt: { lte: latestCredible(now) } },
      orderBy: { startedAt: 'desc' },
    });
    if (last && !last.runId && last.restorePointId === id) return;
    const { name: clusterName } = await tx.cluster.findUniqueOrThrow({
      where: { id: clusterId },
      select: { name: true },
    });
    const { code, text, detail } = error;
    const report: DrillReport = {
      requestedBy: scheduleActor.userName,
      clusterName,
      nodeAlias: '',
      serverVersion: '',
      results: [],
      point: { id, takenAt: takenAt.toISOString(), manifestSha256, clusterName, policyName: policy.name },
      startError: { code, text, remedy: detail.remedy },
    };
    const paths = (databases as unknown as DatabaseSummary[]).map(({ path }) => path);
    await tx.restoreDrill.create({
      data: {
        clusterId,
        policyId,
        restorePointId: id,
        databases: paths,
        report: json(report),
        status: 'failed',
        startedAt: now,
        endedAt: now,
      },
    });
  });
}

function drillTask(policy: BackupPolicy, point: RestorePoint, now: Date): Task {
  const { id: policyId, clusterId, nextDrillAt, drillCron, timeZone } = policy;
  const unchanged = { id: policyId, nextDrillAt };
  const next = nextOccurrence(drillCron, timeZone, now);
  return {
    kind: restoreDrill.kind,
    clusterId,
    hold: { kind: 'drill', id: policyId },
    retryMs: RETRY_MS,
    next,
    start: () =>
      startScheduled(restoreDrill, { clusterId, pointId: point.id }, (tx) =>
        tx.backupPolicy.updateMany({ where: unchanged, data: { nextDrillAt: next } }),
      ),
    async recordFailure(error, retryAt) {
      await db().backupPolicy.updateMany({ where: unchanged, data: { nextDrillAt: retryAt } });
      await recordRefusal(policy, point, error, now);
    },
  };
}

/** Starts the drills that are due, each on its policy's newest restore point. */
export async function startDueDrills(now: Date): Promise<void> {
  const due = await db().backupPolicy.findMany({
    where: { enabled: true, nextDrillAt: { lte: now }, cluster: { deployedAt: { not: null } } },
    orderBy: [{ nextDrillAt: 'asc' }, { id: 'asc' }],
  });
  for (const policy of due) {
    const point = await newestPoint({ clusterId: policy.clusterId, policyId: policy.id });
    // The drill stays due until the policy has a restore point.
    if (point) await runTask(drillTask(policy, point, now), now);
  }
}
