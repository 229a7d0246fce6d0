import { nextOccurrence } from '@/lib/restore-points/schedule';
import { selectedTables } from '@/lib/restore-points/selection';
import type { Point, Policy } from '@/lib/restore-points/store';
import type { KnownDatabase } from './known-databases';

export interface PassedDrill {
  policyId: string | null;
  databases: string[];
  at: number;
}

/** Times are in ms since 1970. */
export interface DatabaseProtection {
  path: string;
  /** False if only restore points have it. */
  exists: boolean;
  tables: number;
  /** The enabled policies that cover at least one of its tables. */
  policies: string[];
  /** Tables that no enabled policy covers. */
  uncovered: string[];
  lastBackupAt?: number | undefined;
  lastDrillAt?: number | undefined;
  /** The first scheduled time that has no restore point yet. It may be in the future. */
  backupDueAt?: number | undefined;
  drillDueAt?: number | undefined;
}

export interface ProtectionInput {
  databases: KnownDatabase[];
  policies: Policy[];
  points: Pick<Point, 'policyId' | 'status' | 'takenAt' | 'databases'>[];
  drills: PassedDrill[];
}

const latest = (times: number[]) => (times.length > 0 ? Math.max(...times) : undefined);
const earliest = (times: number[]) => (times.length > 0 ? Math.min(...times) : undefined);

/** Returns how each database is protected, including dropped ones that a restore point still has. */
export function assess({ databases, policies, points, drills }: ProtectionInput): DatabaseProtection[] {
  const backups = points
    .filter(({ status }) => status === 'verified')
    .map(({ policyId, takenAt, databases }) => ({
      policyId,
      at: takenAt.getTime(),
      databases: databases.map(({ path }) => path),
    }));
  const dropped = [...new Set(backups.flatMap((backup) => backup.databases))]
    .filter((path) => !databases.some((each) => each.path === path))
    .map((path) => ({ path, tables: [], since: 0 }));
  // Evaluating a cron expression is slow, and most databases share their last backup.
  const cache = new Map<string, number | undefined>();
  const nextAfter = (cron: string | null, zone: string, after: number) => {
    const key = `${cron} ${zone} ${after}`;
    if (!cache.has(key)) cache.set(key, nextOccurrence(cron, zone, new Date(after))?.getTime());
    return cache.get(key) ?? [];
  };
  return [...databases, ...dropped].map((database) => {
    const { path, tables, since } = database;
    const covering = policies.filter(
      ({ enabled, selection }) => enabled && selectedTables(selection, database).length > 0,
    );
    const covered = new Set(covering.flatMap(({ selection }) => selectedTables(selection, database)));
    const timesOf = (events: PassedDrill[], policy?: Policy) =>
      events
        .filter((event) => event.databases.includes(path) && (!policy || event.policyId === policy.id))
        .map(({ at }) => at);
    const dueAt = (events: PassedDrill[], schedule: 'cron' | 'drillCron') =>
      earliest(
        covering.flatMap((policy) =>
          nextAfter(
            policy[schedule],
            policy.timeZone,
            Math.max(since, policy.scheduledSince.getTime(), ...timesOf(events, policy)),
          ),
        ),
      );
    return {
      path,
      exists: tables.length > 0,
      tables: tables.length,
      policies: covering.map(({ name }) => name),
      uncovered: tables.filter((name) => !covered.has(name)),
      lastBackupAt: latest(timesOf(backups)),
      lastDrillAt: latest(timesOf(drills)),
      backupDueAt: dueAt(backups, 'cron'),
      drillDueAt: dueAt(drills, 'drillCron'),
    };
  });
}

/** Default hours after its scheduled time at which a backup or a drill is overdue. The alert rules can change them. */
export const GRACE_HOURS = { backup: 6, drill: 24 } as const;

export const isOverdue = (dueAt: number | undefined, graceHours: number, now: number): boolean =>
  dueAt !== undefined && now - dueAt > graceHours * 3_600_000;
