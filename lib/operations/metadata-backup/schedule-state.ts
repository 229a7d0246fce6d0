import 'server-only';
import type { ScheduleState } from '@/lib/cluster/backup-files/types';
import { skippedNoHost } from '@/lib/cluster/rollout/note-skipped';
import { isFuture, latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunError } from '@/lib/runs/view';
import { BackupSettings } from './schemas';
import { keyOf } from './settings';
import { startFailureOf } from './start-failures';

const kind = 'scheduled-backup';

/** Returns the status of a cluster's scheduled backups. Cancelled runs are ignored, and a partial backup is not a good one. */
export async function scheduleState(clusterId: string, now = Date.now()): Promise<ScheduleState> {
  const row = await db().setting.findUnique({ where: { key: keyOf(clusterId) } });
  const settings = BackupSettings.safeParse(row?.value);
  if (!row || !settings.success || !settings.data.enabled) return { on: false };
  const newestFirst = { createdAt: 'desc' } as const;
  const createdAt = { lte: latestCredible(now) };
  const [last, good] = await Promise.all([
    db().run.findFirst({
      where: { clusterId, kind, createdAt, status: { not: 'cancelled' } },
      orderBy: newestFirst,
      select: { status: true, createdAt: true, endedAt: true, error: true },
    }),
    db().run.findFirst({
      where: { clusterId, kind, createdAt, status: 'succeeded', ...skippedNoHost },
      orderBy: newestFirst,
      select: { createdAt: true, endedAt: true },
    }),
  ]);
  const active = last !== null && activeStatuses.some((status) => status === last.status);
  const refused = await startFailureOf(clusterId);
  return {
    on: true,
    everyHours: settings.data.everyHours,
    // A future date must not put off the deadline.
    setAt: isFuture(row.updatedAt, now) ? 0 : row.updatedAt.getTime(),
    active,
    ...(good && { lastGoodAt: endOf(good) }),
    ...(last && !active && last.status !== 'succeeded' && { failed: failureOf(last) }),
    ...(refused && { refused }),
  };
}

const endOf = (run: { createdAt: Date; endedAt: Date | null }) => (run.endedAt ?? run.createdAt).getTime();

function failureOf(run: { status: string; createdAt: Date; endedAt: Date | null; error: unknown }) {
  const error = run.error as RunError | null;
  return { at: endOf(run), code: error?.code ?? run.status, ...(error && { text: error.text }) };
}
