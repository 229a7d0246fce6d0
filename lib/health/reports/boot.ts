import 'server-only';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { db } from '@/lib/platform/db/client';
import { createDueReports } from './create';
import { pruneReports } from './store';

/** Starts the scheduled health reports. Call once at boot. */
export function startReports(): void {
  startJob({
    name: 'health-reports',
    title: { en: 'Create scheduled health reports', zh: '生成定时健康报告' },
    // A missed report waits for the first status of its cluster.
    firstMs: 60_000,
    everyMs: 20_000,
    hangsAfterMs: 4 * 3_600_000,
    run: () => createDueReports(),
    isUsed: async () => (await db().reportSchedule.count()) > 0,
  });
  startJob({
    name: 'report-retention',
    title: { en: 'Delete old health reports', zh: '清理旧健康报告' },
    firstMs: 10 * 60_000,
    everyMs: 24 * 3_600_000,
    run: () => pruneReports(Date.now()),
  });
}
