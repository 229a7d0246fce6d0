import { intlZone } from '@/lib/core/format/offset-zone';
import { isFuture } from '@/lib/core/time/clock';
import { newestPerPeriod } from '@/lib/core/time/periods';
import { type Damage, whyUnverified } from './evidence';
import type { DatabaseSummary } from './manifest';
import { rowLosses } from './row-loss';

const DAY_MS = 86_400_000;
/** Time to notice a loss of rows, however short the policy's retention is. */
const LOSS_DAYS = 30;
/** A table that is emptied every day must not keep every restore point. Only a larger loss adds to this number. */
const LOSSES_PER_TABLE = 3;

export interface Retention {
  keepDaily: number;
  keepWeekly: number;
  keepMonthly: number;
  timeZone: string;
  includeSettings?: boolean;
}

export interface RetainedPoint {
  id: string;
  takenAt: Date;
  status: string;
  pinned: boolean;
  /** Drills have restored all of it successfully. */
  drilled: boolean;
  drilledDatabases?: string[];
  databases: DatabaseSummary[];
  damage?: Damage | undefined;
  isUnreachable?: boolean;
  hasSettings?: boolean;
}

export type KeepReason =
  | 'pinned'
  | 'future'
  | 'latest'
  | 'drilled'
  | 'recent'
  | 'daily'
  | 'weekly'
  | 'monthly'
  | 'last-copy'
  | 'before-loss'
  | 'after-loss'
  | 'last-settings'
  | 'unverified';

/** Returns whether a database can be restored from a restore point, as far as is known. An unverified one does not count. */
export const isUsable = (
  {
    status,
    damage,
    databases = [],
  }: Pick<RetainedPoint, 'status' | 'damage'> & { databases?: DatabaseSummary[] },
  database: string,
): boolean =>
  status === 'verified' ||
  (status === 'damaged' && !whyUnverified(databases) && damage?.databases?.includes(database) === false);

function reasonsByDate(all: RetainedPoint[], rules: Retention, now: Date): Map<string, KeepReason[]> {
  const reasons = new Map<string, KeepReason[]>();
  const keep = (point: RetainedPoint | undefined, reason: KeepReason) => {
    if (point && !reasons.get(point.id)?.includes(reason))
      reasons.set(point.id, [...(reasons.get(point.id) ?? []), reason]);
  };
  const age = ({ takenAt }: RetainedPoint) => now.getTime() - takenAt.getTime();
  const present = all.filter(({ status }) => status !== 'deleting');
  const points = present.filter(({ takenAt }) => !isFuture(takenAt, now)).sort((a, b) => age(a) - age(b));
  const verified = points.filter(({ status }) => status === 'verified');

  for (const point of present) {
    if (point.pinned) keep(point, 'pinned');
    if (isFuture(point.takenAt, now)) keep(point, 'future');
  }
  keep(verified[0], 'latest');
  keep(
    verified.find(({ drilled }) => drilled),
    'drilled',
  );
  if (rules.includeSettings && !verified[0]?.hasSettings)
    keep(
      verified.find(({ hasSettings }) => hasSettings),
      'last-settings',
    );
  const proven = new Set<string>();
  for (const point of verified)
    for (const path of point.drilledDatabases ?? []) {
      // A database that has left the policy must not keep its restore point for ever.
      const isCurrent = verified[0]?.databases.some((each) => each.path === path);
      if (isCurrent && !proven.has(path)) keep(point, 'drilled');
      proven.add(path);
    }
  // Otherwise a backup taken after a mistake would replace the same day's backup from before it.
  for (const point of points) if (age(point) < DAY_MS) keep(point, 'recent');

  const days = new Intl.DateTimeFormat('sv-SE', { timeZone: intlZone(rules.timeZone) });
  const periods = [
    ['daily', rules.keepDaily],
    ['weekly', rules.keepWeekly],
    ['monthly', rules.keepMonthly],
  ] as const;
  const dayOf = new Map(points.map((point) => [point, days.format(point.takenAt)]));
  const byDatabase = (points[0]?.databases ?? []).map(({ path }) =>
    points.filter((point) => isUsable(point, path) && point.databases.some((each) => each.path === path)),
  );
  // A damaged or partial restore point expires as usual, but never takes the place of a good one.
  for (const candidates of [verified, points, ...byDatabase])
    for (const [reason, count] of periods)
      for (const point of newestPerPeriod(candidates, (each) => dayOf.get(each) ?? '', reason, count))
        keep(point, reason);

  const horizonMs = Math.max(rules.keepDaily, rules.keepWeekly * 7, rules.keepMonthly * 31) * DAY_MS;
  // By name, the tables that have had it and that a restore point holds.
  const held = new Map<string, Set<string | undefined>>();
  for (const usable of [true, false])
    for (const point of points) {
      let isLastCopy = false;
      for (const { path, tables } of point.databases.filter(({ path }) => isUsable(point, path) === usable))
        for (const { name, since } of tables) {
          const seen = held.get(`${path}/${name}`) ?? new Set();
          isLastCopy ||= !seen.has(since) && seen.size <= LOSSES_PER_TABLE;
          held.set(`${path}/${name}`, seen.add(since));
        }
      if (isLastCopy && point !== verified[0] && (age(point) < horizonMs || verified.length === 0))
        keep(point, 'last-copy');
    }

  // With and without the damaged ones: the rows of a damaged restore point may still be rescued.
  for (const usable of [isUsable, () => true]) {
    const kept = new Map<string, number[]>();
    for (const { table, before, after, rowsBefore } of rowLosses(points, usable)) {
      const newer = kept.get(table) ?? [];
      if (age(after) >= Math.max(horizonMs, LOSS_DAYS * DAY_MS)) continue;
      if (newer.length >= LOSSES_PER_TABLE && rowsBefore < 2 * Math.max(...newer)) continue;
      kept.set(table, [...newer, rowsBefore]);
      keep(before, 'before-loss');
      // Without it, new rows would hide the loss.
      keep(after, 'after-loss');
    }
  }
  // A backup that nobody could verify must not cause a deletion.
  if (whyUnverified(points[0]?.databases ?? []))
    for (const point of points) if (!reasons.has(point.id)) keep(point, 'unverified');
  return reasons;
}

function reasonsByBothClocks(all: RetainedPoint[], rules: Retention, now: Date): Map<string, KeepReason[]> {
  const byDeck = reasonsByDate(all, rules, now);
  if (!all.some(({ databases }) => databases[0]?.hostTime)) return byDeck;
  // Deck cannot tell which clock was wrong, so a point must have expired by both.
  const redated = all.map((point) => ({
    ...point,
    takenAt: new Date(point.databases[0]?.hostTime ?? point.takenAt),
  }));
  return new Map([...reasonsByDate(redated, rules, now), ...byDeck]);
}

/**
 * Returns why each restore point of one policy is kept. A point that is absent from the result may be deleted. Days, weeks and months count only if they have a
 * restore point, so a pause in backups expires nothing.
 */
export function keepReasons(all: RetainedPoint[], rules: Retention, now: Date): Map<string, KeepReason[]> {
  const kept = reasonsByBothClocks(all, rules, now);
  const reachable = all.filter(({ isUnreachable }) => !isUnreachable);
  if (reachable.length === all.length) return kept;
  // A host may come back or not, so a point must have expired in both cases.
  return new Map([...reasonsByBothClocks(reachable, rules, now), ...kept]);
}
