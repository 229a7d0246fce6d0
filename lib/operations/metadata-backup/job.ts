import 'server-only';
import { isAppError } from '@/lib/core/errors';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { db } from '@/lib/platform/db/client';
import { blockingRuns } from '@/lib/runs/transitions';
import { begin } from '../operation';
import { backup } from './operation';
import { keepRefusals, noteBegun, noteRefusal } from './schedule-state';
import { dueClusters, nextBackup } from './settings';

const TICK_MS = 60_000;
/** Overdue backups start soon after Deck does, but not during startup. */
const FIRST_MS = 5000;
const actor = { userName: 'schedule' };

async function isBusy(clusterId: string): Promise<boolean> {
  return (await db().run.count({ where: { clusterId, ...blockingRuns } })) > 0;
}

/** Takes the backups that are due now; a cluster with an active run waits for the next round. Returns the ids of the runs. */
export async function takeDueBackups(now = new Date()): Promise<string[]> {
  const runs: string[] = [];
  const due = await dueClusters(now);
  keepRefusals(due);
  for (const clusterId of due) {
    if (await isBusy(clusterId)) continue;
    try {
      const request = { clusterId, mode: 'running' as const, programs: false, note: '' };
      runs.push(await begin(backup('scheduled'), request, { accepted: [] }, actor));
      noteBegun(clusterId);
    } catch (err) {
      if (isAppError(err) && err.code === 'RUN-ACTIVE') continue;
      noteFault(err);
      noteRefusal(clusterId, err);
      logger().warn({ err, clusterId }, 'a scheduled backup could not start');
    }
  }
  return runs;
}

async function hasSchedule(): Promise<boolean> {
  for (const { id } of await db().cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } }))
    if ((await nextBackup(id)) !== undefined) return true;
  return false;
}

/** Starts the backup scheduler. */
export function startBackupJob(): void {
  startJob({
    name: 'metadata-backups',
    title: { en: 'Start scheduled metadata backups', zh: '启动定时元数据备份' },
    firstMs: FIRST_MS,
    everyMs: TICK_MS,
    hangsAfterMs: 3_600_000,
    run: () => takeDueBackups(),
    isUsed: hasSchedule,
  });
}
