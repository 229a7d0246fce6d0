import 'server-only';
import { isAppError } from '@/lib/core/errors';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunError } from '@/lib/runs/view';
import { BackupSettings } from './schemas';
import { keyOf } from './settings';
import type { ScheduleState } from './types';

/** Why a scheduled backup could not start, and how many times in a row. */
export interface Refusal {
  times: number;
  code: string;
  text?: Text;
}

/**
 * Failures to start are kept only in memory. The backup is retried every minute, so a new process soon sees the
 * failure again.
 */
const refusals = () => singleton('backup-refusals', () => new Map<string, Refusal>());

/** Records that a cluster's scheduled backup could not start. */
export function noteRefusal(clusterId: string, err: unknown): void {
  const times = (refusals().get(clusterId)?.times ?? 0) + 1;
  const told = isAppError(err) ? { code: err.code, text: err.text } : { code: 'INTERNAL' };
  refusals().set(clusterId, { times, ...told });
}

/** Records that a cluster's scheduled backup has started. */
export function noteBegun(clusterId: string): void {
  refusals().delete(clusterId);
}

/** Clears the start failures of clusters that no longer have a backup due. */
export function keepRefusals(due: string[]): void {
  for (const clusterId of refusals().keys()) if (!due.includes(clusterId)) refusals().delete(clusterId);
}

/** Returns why a cluster's scheduled backup could not start, or undefined if the last one started. */
function refusalOf(clusterId: string): Refusal | undefined {
  return refusals().get(clusterId);
}

const kind = 'scheduled-backup';

/** Returns the status of a cluster's scheduled backups. Cancelled runs are ignored. */
export async function scheduleState(clusterId: string): Promise<ScheduleState> {
  const row = await db().setting.findUnique({ where: { key: keyOf(clusterId) } });
  const settings = BackupSettings.safeParse(row?.value);
  if (!row || !settings.success || !settings.data.enabled) return { on: false };
  const newestFirst = { createdAt: 'desc' } as const;
  const [last, good] = await Promise.all([
    db().run.findFirst({
      where: { clusterId, kind, status: { not: 'cancelled' } },
      orderBy: newestFirst,
      select: { status: true, createdAt: true, endedAt: true, error: true },
    }),
    db().run.findFirst({
      where: { clusterId, kind, status: 'succeeded' },
      orderBy: newestFirst,
      select: { createdAt: true, endedAt: true },
    }),
  ]);
  const active = last !== null && activeStatuses.some((status) => status === last.status);
  const refused = refusalOf(clusterId);
  return {
    on: true,
    everyHours: settings.data.everyHours,
    setAt: row.updatedAt.getTime(),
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
