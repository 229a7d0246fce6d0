import type { DatabaseSummary } from './manifest';

const DAY_MS = 86_400_000;

export interface Retention {
  keepDaily: number;
  keepWeekly: number;
  keepMonthly: number;
  timeZone: string;
}

export interface RetainedPoint {
  id: string;
  takenAt: Date;
  status: string;
  pinned: boolean;
  /** A drill has restored it successfully. */
  drilled: boolean;
  databases: DatabaseSummary[];
}

export type KeepReason =
  | 'pinned'
  | 'latest'
  | 'drilled'
  | 'recent'
  | 'daily'
  | 'weekly'
  | 'monthly'
  | 'last-copy';

/** Returns the Monday of a day's week. Both are `YYYY-MM-DD`. */
function mondayOf(day: string): string {
  const date = new Date(day);
  return new Date(date.getTime() - ((date.getUTCDay() + 6) % 7) * DAY_MS).toISOString().slice(0, 10);
}

/**
 * Returns why each restore point of one policy is kept. A point that is absent from the result may be deleted. Days, weeks and months count only if they have a
 * restore point, so a pause in backups expires nothing.
 */
export function keepReasons(all: RetainedPoint[], rules: Retention, now: Date): Map<string, KeepReason[]> {
  const reasons = new Map<string, KeepReason[]>();
  const keep = (point: RetainedPoint | undefined, reason: KeepReason) => {
    if (point && !reasons.get(point.id)?.includes(reason))
      reasons.set(point.id, [...(reasons.get(point.id) ?? []), reason]);
  };
  const age = ({ takenAt }: RetainedPoint) => now.getTime() - takenAt.getTime();
  const points = all.filter(({ status }) => status !== 'deleting').sort((a, b) => age(a) - age(b));
  const verified = points.filter(({ status }) => status === 'verified');

  for (const point of points) if (point.pinned) keep(point, 'pinned');
  keep(verified[0], 'latest');
  keep(
    verified.find(({ drilled }) => drilled),
    'drilled',
  );
  // Otherwise a backup taken after a mistake would replace the same day's backup from before it.
  for (const point of points) if (age(point) < DAY_MS) keep(point, 'recent');

  const days = new Intl.DateTimeFormat('sv-SE', { timeZone: rules.timeZone });
  const periods = [
    ['daily', rules.keepDaily, (day: string) => day],
    ['weekly', rules.keepWeekly, mondayOf],
    ['monthly', rules.keepMonthly, (day: string) => day.slice(0, 7)],
  ] as const;
  for (const [reason, count, periodOf] of periods) {
    const seen = new Set<string>();
    for (const point of verified) {
      const period = periodOf(days.format(point.takenAt));
      if (seen.has(period) || seen.size >= count) continue;
      seen.add(period);
      keep(point, reason);
    }
  }

  const horizonMs = Math.max(rules.keepDaily, rules.keepWeekly * 7, rules.keepMonthly * 31) * DAY_MS;
  const held = new Set<string>();
  for (const point of [...verified, ...points.filter(({ status }) => status !== 'verified')]) {
    const tables = point.databases.flatMap(({ path, tables }) => tables.map(({ name }) => `${path}/${name}`));
    const isLastCopy = point !== verified[0] && tables.some((table) => !held.has(table));
    if (isLastCopy && (age(point) < horizonMs || verified.length === 0)) keep(point, 'last-copy');
    for (const table of tables) held.add(table);
  }
  return reasons;
}
