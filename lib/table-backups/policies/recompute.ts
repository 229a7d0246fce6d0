import 'server-only';
import { latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { correctedNext } from '@/lib/table-backups/restore-points/schedule';

const SCHEDULES = [
  ['nextBackupAt', 'cron'],
  ['nextDrillAt', 'drillCron'],
] as const;

/** Brings back the times that were stored while Deck's clock was ahead. It needs no record of the jump, so it also works after a restart. */
export async function recomputeSchedules(now: Date): Promise<void> {
  for (const policy of await db().backupPolicy.findMany({
    where: { enabled: true },
    orderBy: { id: 'asc' },
  })) {
    const { id, timeZone, scheduledSince } = policy;
    for (const [column, cron] of SCHEDULES) {
      const next = correctedNext(policy[column], policy[cron], timeZone, now);
      // Unless a user has changed the schedule in the meantime.
      if (next)
        await db().backupPolicy.updateMany({
          where: { id, [column]: policy[column] },
          data: { [column]: next },
        });
    }
    if (scheduledSince > latestCredible(now))
      await db().backupPolicy.updateMany({ where: { id }, data: { scheduledSince: now } });
  }
}
