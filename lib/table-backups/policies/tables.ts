import { isFuture } from '@/lib/core/time/clock';
import { type Condition, conditionOf, type Damage } from '@/lib/table-backups/restore-points/evidence';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import type { KnownDatabase } from './known-databases';

/** A restore point or an off-site copy. */
export interface Backup {
  id?: string;
  /** Of a copy's restore point. */
  pointId?: string;
  policyId: string | null;
  takenAt: Date;
  checkedAt: Date | null;
  damage: Damage | undefined;
  isUnreachable?: boolean;
  isUnmounted?: boolean;
  databases: DatabaseSummary[];
  drilledDatabases?: string[];
}

/** What the backups in one kind of storage hold of one table. */
export interface TableEvidence {
  /** The condition of the newest backup that has the table. */
  newest: Condition;
  /** Of that backup. Apart from `newest`, because its verification can expire meanwhile. */
  isUnreachable: boolean;
  /** The newest reachable backup in which the table is neither damaged nor unverified. Times are in ms since 1970. */
  good?: { takenAt: number; checkedAt: number | undefined };
  /** The table passed a drill from a backup in which it is still intact. */
  drilled: boolean;
  /** Of the newest backup. An earlier one with another value holds a table that has since been replaced. */
  since: string | undefined;
}

/** Returns the evidence by `DATABASE/TABLE`. A backup of an earlier table with the same name is none, unless the table was restored from it. Neither is one dated in the future. */
export function evidenceByTable(
  backups: Backup[],
  live: KnownDatabase[],
  now: number,
): Map<string, TableEvidence> {
  const liveIndexes = new Map(live.map(({ path, indexes }) => [path, indexes]));
  const gone = new Set(live.flatMap((each) => each.gone ?? []));
  const areGone = (ids: string[] = []): boolean => ids.length > 0 && ids.every((id) => gone.has(id));
  const sources = new Set(
    live
      .flatMap(({ restored = [] }) => restored)
      .flatMap(({ pointId, path, name, chunks }) => (areGone(chunks) ? [] : `${pointId} ${path}/${name}`)),
  );
  const found = new Map<string, TableEvidence>();
  const replaced = new Map<string, string | undefined>();
  for (const backup of backups.toSorted((a, b) => b.takenAt.getTime() - a.takenAt.getTime())) {
    if (isFuture(backup.takenAt, now)) continue;
    const checkedAt =
      backup.checkedAt && !isFuture(backup.checkedAt, now) ? backup.checkedAt.getTime() : undefined;
    const { isUnmounted = false } = backup;
    const isUnreachable = isUnmounted || (backup.isUnreachable ?? false);
    for (const { path, tables, indexes, sampledChunks } of backup.databases) {
      const condition = conditionOf(
        { checkedAt, damage: isUnmounted ? undefined : backup.damage, databases: backup.databases },
        now,
        path,
      );
      for (const { name, since } of tables) {
        const saved = indexes?.[name];
        const current = liveIndexes.get(path)?.[name];
        const isGone = areGone(sampledChunks?.[name]);
        if (isGone || (saved && current && saved !== current)) replaced.set(`${path}/${name}`, saved);
        // Older backups hold an earlier table too, unless theirs has been renamed back.
        const isBack = saved === current && saved !== replaced.get(`${path}/${name}`);
        const isSource = sources.has(`${backup.pointId ?? backup.id} ${path}/${name}`);
        if (replaced.has(`${path}/${name}`) && !isBack && !isSource) continue;
        const table = found.get(`${path}/${name}`) ?? {
          newest: condition,
          isUnreachable,
          drilled: false,
          since,
        };
        found.set(`${path}/${name}`, table);
        if (condition === 'damaged' || since !== table.since) continue;
        if (isUnreachable || condition === 'unverified') continue;
        table.good ??= { takenAt: backup.takenAt.getTime(), checkedAt };
        table.drilled ||= backup.drilledDatabases?.includes(path) ?? false;
      }
    }
  }
  return found;
}

/** From worst to best. */
export const OFFSITE_STATES = [
  'damaged',
  'unreachable',
  'same-host',
  'missing',
  'behind',
  'expired',
  'unverified',
  'verified',
] as const;
export type OffsiteCondition = (typeof OFFSITE_STATES)[number];

/** Compares a table's off-site copies with its restore points. */
export function offsiteCondition(
  copied: TableEvidence | undefined,
  local: TableEvidence | undefined,
): OffsiteCondition {
  if (!copied) return 'missing';
  if (copied.newest === 'damaged') return 'damaged';
  if (copied.isUnreachable) return 'unreachable';
  return (copied.good?.takenAt ?? 0) < (local?.good?.takenAt ?? 0) ? 'behind' : copied.newest;
}
