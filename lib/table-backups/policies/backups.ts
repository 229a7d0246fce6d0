import 'server-only';
import { toAppError } from '@/lib/core/errors';
import { logger } from '@/lib/core/logger';
import { db } from '@/lib/platform/db/client';
import type { BackupPolicy } from '@/lib/platform/db/generated/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { resumeRun } from '@/lib/runs/resume';
import { json } from '@/lib/runs/store';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import { willResume } from './resume';
import { isBusy, isFrozen, isWait, scheduler, startScheduled } from './start';

/** Each rejected attempt queries the cluster and writes an audit entry. */
const RETRY_MS = 5 * 60_000;

async function startBackup(policy: BackupPolicy, now: Date): Promise<void> {
  const { id: policyId, clusterId, nextBackupAt, cron, timeZone } = policy;
  // Unless a user has changed the schedule in the meantime.
  const unchanged = { id: policyId, nextBackupAt };
  const next = nextOccurrence(cron, timeZone, now);
  const scheduled: typeof tableBackup = {
    ...tableBackup,
    // In the run's own transaction, so that a crash neither loses nor repeats a backup.
    async record(tx, it, run) {
      await tableBackup.record?.(tx, it, run);
      await tx.backupPolicy.updateMany({ where: unchanged, data: { nextBackupAt: next } });
    },
  };
  try {
    await startScheduled(scheduled, { clusterId, policyId });
  } catch (err) {
    logger().warn({ err, clusterId, policyId }, 'a scheduled table backup could not start');
    const { code, text, detail } = toAppError(err);
    const retry = new Date(Math.min(now.getTime() + RETRY_MS, next?.getTime() ?? Number.POSITIVE_INFINITY));
    const startError = json({ code, text, remedy: detail.remedy });
    await db().backupPolicy.updateMany({ where: unchanged, data: { startError, nextBackupAt: retry } });
  }
}

/** Starts the backups that are due. Times that were missed while Deck was down or the cluster was busy count as one. */
export async function startDueBackups(now: Date): Promise<void> {
  const due = await db().backupPolicy.findMany({
    where: { enabled: true, nextBackupAt: { lte: now } },
    orderBy: [{ nextBackupAt: 'asc' }, { id: 'asc' }],
  });
  for (const policy of due) await startBackup(policy, now);
}

/** Resumes each policy's latest backup if a restart of Deck interrupted it. */
export async function resumeInterruptedBackups(now: Date): Promise<void> {
  const policies = await db().backupPolicy.findMany({ select: { lastRunId: true } });
  if (policies.length === 0) return;
  const runs = await db().run.findMany({
    where: { id: { in: policies.flatMap(({ lastRunId }) => lastRunId ?? []) }, status: 'interrupted' },
    omit: { plan: true },
    orderBy: { createdAt: 'asc' },
  });
  for (const run of runs) {
    if (!willResume(run, now) || (await isBusy(run.clusterId)) || (await isFrozen(run.clusterId))) continue;
    if (await isHeld('resume', run.id)) continue;
    await resumeRun({ runId: run.id, actor: scheduler }).catch(async (err: unknown) => {
      if (isWait(err)) return;
      // The cluster has changed since, so the plan is no longer valid. A new backup replaces it.
      logger().warn({ err, runId: run.id }, 'an interrupted table backup could not be resumed');
      await db().backupPolicy.updateMany({
        where: { lastRunId: run.id },
        data: { lastRunId: null, nextBackupAt: now },
      });
    });
  }
}
