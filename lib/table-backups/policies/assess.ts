import { isKeptTable } from '@/lib/core/names/restore-names';
import { isFuture } from '@/lib/core/time/clock';
import { isUsable } from '@/lib/table-backups/restore-points/retention';
import { nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import { selectedTables } from '@/lib/table-backups/restore-points/selection';
import type { Point, Policy } from '@/lib/table-backups/restore-points/store';
import type { KnownDatabase } from './known-databases';
import {
  type Backup,
  evidenceByTable,
  OFFSITE_STATES,
  type OffsiteCondition,
  offsiteCondition,
} from './tables';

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
  /** Covered tables that no restore point has. */
  notBackedUp: string[];
  /** Tables whose newest restore point is damaged. */
  damaged: string[];
  /** The newest restore point of a table has not been read for too long. */
  expired: boolean;
  /** The newest restore point of a table could not be verified when it was taken. */
  unverified?: boolean;
  /** Deck cannot reach the newest restore point of a table. */
  unreachable: boolean;
  /** Every table is in an intact restore point that passed a drill. */
  tested: boolean;
  /** The worst off-site copy of its tables. Absent if none of its policies has a target. */
  offsite?: OffsiteCondition | undefined;
  /** Of the table whose newest intact restore point is oldest. */
  lastBackupAt?: number | undefined;
  /** Every file of those restore points has been read since then. */
  verifiedAt?: number | undefined;
  lastDrillAt?: number | undefined;
  /** The first scheduled time that has no restore point yet. It may be in the future. */
  backupDueAt?: number | undefined;
  drillDueAt?: number | undefined;
}

export interface ProtectionInput {
  databases: KnownDatabase[];
  policies: Policy[];
  points: (Backup & Pick<Point, 'status'>)[];
  /** The off-site copies in each policy's current target. */
  copies: Backup[];
  /** The ids of the targets on the cluster's own hosts. */
  sameHost: string[];
  now: number;
  drills: PassedDrill[];
}

const latest = (times: number[]) => (times.length > 0 ? Math.max(...times) : undefined);
const earliest = (times: number[]) => (times.length > 0 ? Math.min(...times) : undefined);

/** An unverified backup meets its schedule too. */
const asEvent = (point: ProtectionInput['points'][number]): PassedDrill & Pick<Backup, 'isUnreachable'> => ({
  policyId: point.policyId,
  at: point.takenAt.getTime(),
  isUnreachable: point.isUnreachable ?? false,
  databases: point.databases
    .map(({ path }) => path)
    .filter((path) => point.status === 'unverified' || isUsable(point, path)),
});

/** Returns how each database is protected, including dropped ones that a restore point still has. */
export function assess({
  databases,
  policies,
  points,
  copies,
  sameHost,
  drills,
  now,
}: ProtectionInput): DatabaseProtection[] {
  const kept = points.filter(({ status }) => status !== 'deleting');
  // A fetched or found restore point may be of another cluster, whose tables only share their names.
  const own = kept.filter(({ policyId }) => policies.some(({ id }) => id === policyId));
  const local = evidenceByTable(own, databases, now);
  const targeted = policies.flatMap((policy) => {
    if (!policy.enabled || !policy.offsiteTargetId) return [];
    const of = (all: Backup[]) =>
      evidenceByTable(
        all.filter(({ policyId }) => policyId === policy.id),
        databases,
        now,
      );
    return { policy, isAway: !sameHost.includes(policy.offsiteTargetId), taken: of(own), copied: of(copies) };
  });
  const isPast = (at: number): boolean => !isFuture(at, now);
  const backups = kept.map(asEvent);
  const dropped = [...new Set(backups.flatMap((backup) => (backup.isUnreachable ? [] : backup.databases)))]
    .filter((path) => !databases.some((each) => each.path === path))
    .map((path) => ({ path, tables: [], since: 0 }));
  // Evaluating a cron expression is slow, and most databases share their last backup.
  const cache = new Map<string, number | undefined>();
  const nextAfter = (cron: string | null, zone: string, after: number) => {
    const key = `${cron} ${zone} ${after}`;
    if (!cache.has(key)) cache.set(key, nextOccurrence(cron, zone, new Date(after))?.getTime());
    return cache.get(key) ?? [];
  };
  // What a restore has set aside is no gap in the protection of the tables that replaced it.
  const live = databases.map((each) => {
    const tables = each.tables.filter((name) => !isKeptTable(name) || local.has(`${each.path}/${name}`));
    return tables.length > 0 ? { ...each, tables } : each;
  });
  return [...live, ...dropped].map((database) => {
    const { path, tables, since } = database;
    const covering = policies.filter(
      ({ enabled, selection }) => enabled && selectedTables(selection, database).length > 0,
    );
    const covered = new Set(covering.flatMap(({ selection }) => selectedTables(selection, database)));
    const timesOf = (events: PassedDrill[], policy?: Policy) =>
      events
        .filter((event) => event.databases.includes(path) && (!policy || event.policyId === policy.id))
        .map(({ at }) => at)
        .filter(isPast);
    const dueAt = (events: PassedDrill[], schedule: 'cron' | 'drillCron') =>
      earliest(
        covering.flatMap((policy) =>
          nextAfter(
            policy[schedule],
            policy.timeZone,
            latest([since, policy.scheduledSince.getTime(), ...timesOf(events, policy)].filter(isPast)) ??
              now,
          ),
        ),
      );
    const of = (name: string) => local.get(`${path}/${name}`);
    const good = tables.flatMap((name) => of(name)?.good ?? []);
    const copying = targeted.map((each) => ({
      ...each,
      names: new Set(selectedTables(each.policy.selection, database)),
    }));
    const offsite = tables.flatMap((name): OffsiteCondition[] => {
      const all = copying.filter(({ names }) => names.has(name));
      const away = all.filter(({ isAway }) => isAway);
      if (all.length > 0 && away.length === 0) return ['same-host'];
      const key = `${path}/${name}`;
      return away.map(({ copied, taken }) => offsiteCondition(copied.get(key), taken.get(key)));
    });
    return {
      path,
      exists: tables.length > 0,
      tables: tables.length,
      policies: covering.map(({ name }) => name),
      uncovered: tables.filter((name) => !covered.has(name)),
      notBackedUp: [...covered].filter((name) => !of(name)),
      damaged: tables.filter((name) => of(name)?.newest === 'damaged'),
      expired: tables.some((name) => of(name)?.newest === 'expired'),
      unverified: tables.some((name) => of(name)?.newest === 'unverified'),
      unreachable: tables.some((name) => of(name)?.isUnreachable),
      tested: tables.every((name) => of(name)?.drilled),
      offsite: OFFSITE_STATES.find((state) => offsite.includes(state)),
      lastBackupAt:
        tables.length > 0
          ? earliest(good.map(({ takenAt }) => takenAt))
          : latest(timesOf(backups.filter(({ isUnreachable }) => !isUnreachable))),
      verifiedAt: earliest(good.map(({ checkedAt = 0 }) => checkedAt)) || undefined,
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
