import 'server-only';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { isPausing } from '@/lib/protocols/dolphindb/scan-budget';
import { removeLeftScratch } from '@/lib/table-backups/rehearsal/clean-up';
import { refreshDatabases } from './known-databases';
import { hasMetadataSchedule, takeDueBackups } from './metadata-backups';
import { scrubDueCopies } from './offsite-scrub';
import { scheduledTasks } from './scheduled-tasks';
import { scrubRestorePoints } from './scrub';
import { isFrozen } from './waiting';
import { watchBackupFiles } from './watch-files';

const HOUR_MS = 3_600_000;
const TICK_MS = 15_000;
const METADATA_TICK_MS = 60_000;
const WATCH_MS = 30_000;
const SCRUB_MS = 60_000;
const REFRESH_MS = 10 * 60_000;
/** Clusters without a policy are listed less often, and only for the metrics. */
const IDLE_REFRESH_MS = 60 * 60_000;

async function runScheduledTasks(): Promise<void> {
  for (const task of scheduledTasks)
    await task(new Date()).catch((err: unknown) => {
      noteFault(err);
      logger().warn({ err }, 'a scheduled backup task failed');
    });
}

async function refreshAll(): Promise<void> {
  const stale = {
    NOT: { checkedAt: { gte: new Date(Date.now() - IDLE_REFRESH_MS), lte: latestCredible() } },
  };
  const clusters = await db().cluster.findMany({
    where: {
      deployedAt: { not: null },
      OR: [{ backupPolicies: { some: {} } }, { knownDatabases: null }, { knownDatabases: stale }],
    },
    select: { id: true },
    orderBy: { id: 'asc' },
  });
  for (const { id: clusterId } of clusters.filter(({ id }) => !isPausing(id, 'backups')))
    await refreshDatabases(clusterId).catch((err: unknown) => {
      noteFault(err);
      logger().debug({ err, clusterId }, 'cannot list databases');
    });
}

/** Starts the scheduler for metadata backups, table backups and their follow-up tasks. */
export function startProtection(): void {
  // Each kind of backup has its own job, so that a slow cluster delays only that kind.
  startJob({
    name: 'metadata-backups',
    title: { en: 'Start scheduled metadata backups', zh: '启动定时元数据备份' },
    firstMs: 5000,
    everyMs: METADATA_TICK_MS,
    hangsAfterMs: HOUR_MS,
    run: () => takeDueBackups(),
    isUsed: hasMetadataSchedule,
  });
  startJob({
    name: 'table-backups',
    title: { en: 'Start table backups, off-site copies and drills', zh: '启动库表备份、异地复制和恢复演练' },
    firstMs: 3000,
    everyMs: TICK_MS,
    hangsAfterMs: HOUR_MS,
    run: runScheduledTasks,
    isUsed: async () => (await db().backupPolicy.count()) + (await db().restorePoint.count()) > 0,
  });
  startJob({
    name: 'table-backup-files',
    title: { en: 'Check that the files of table backups are there', zh: '检查库表备份的文件是否齐全' },
    firstMs: WATCH_MS,
    everyMs: WATCH_MS,
    hangsAfterMs: 48 * HOUR_MS,
    run: (round) => round.waitBriefly(watchBackupFiles()),
    isUsed: async () => (await db().restorePoint.count()) + (await db().offsiteCopy.count()) > 0,
  });
  startJob({
    name: 'backup-scrub',
    title: { en: 'Verify restore points', zh: '校验恢复点' },
    firstMs: SCRUB_MS,
    everyMs: SCRUB_MS,
    // Reading can take hours.
    hangsAfterMs: 48 * HOUR_MS,
    run: () => scrubRestorePoints(),
    isUsed: async () => (await db().restorePoint.count()) > 0,
  });
  startJob({
    name: 'offsite-scrub',
    title: { en: 'Verify off-site copies', zh: '校验异地副本' },
    firstMs: 3000,
    everyMs: TICK_MS,
    hangsAfterMs: 48 * HOUR_MS,
    run: () => scrubDueCopies(new Date()),
    isUsed: async () => (await db().offsiteCopy.count()) > 0,
  });
  startJob({
    name: 'rehearsal-clean-up',
    title: { en: 'Remove leftovers of backup rehearsals', zh: '清理备份预演的残留数据' },
    firstMs: SCRUB_MS,
    everyMs: REFRESH_MS,
    hangsAfterMs: 2 * HOUR_MS,
    run: () => removeLeftScratch(isFrozen),
  });
  startJob({
    name: 'database-list',
    title: { en: 'List the clusters’ databases', zh: '获取各集群的数据库列表' },
    firstMs: REFRESH_MS,
    everyMs: REFRESH_MS,
    hangsAfterMs: 2 * HOUR_MS,
    run: refreshAll,
  });
}
