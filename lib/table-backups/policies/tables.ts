import { type Condition, conditionOf, type Damage } from '@/lib/table-backups/restore-points/evidence';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';

/** A restore point or an off-site copy. */
export interface Backup {
  policyId: string | null;
  takenAt: Date;
  checkedAt: Date | null;
  damage: Damage | undefined;
  databases: DatabaseSummary[];
  drilledDatabases?: string[];
}

/** What the backups in one kind of storage hold of one table. */
export interface TableEvidence {
  /** The condition of the newest backup that has the table. */
  newest: Condition;
  /** The newest backup in which the table is not damaged. Times are in ms since 1970. */
  good?: { takenAt: number; checkedAt: number | undefined };
  /** The table passed a drill from a backup in which it is still intact. */
  drilled: boolean;
  /** Of the newest backup. An earlier one with another value holds a table that has since been replaced. */
  since: string | undefined;
}

/** Returns the evidence by `DATABASE/TABLE`. */
export function evidenceByTable(backups: Backup[], now: number): Map<string, TableEvidence> {
  const found = new Map<string, TableEvidence>();
  for (const backup of backups.toSorted((a, b) => b.takenAt.getTime() - a.takenAt.getTime())) {
    const checkedAt = backup.checkedAt?.getTime();
    for (const { path, tables } of backup.databases) {
      const condition = conditionOf({ checkedAt, damage: backup.damage }, now, path);
      for (const { name, since } of tables) {
        const table = found.get(`${path}/${name}`) ?? { newest: condition, drilled: false, since };
        found.set(`${path}/${name}`, table);
        if (condition === 'damaged' || since !== table.since) continue;
        table.good ??= { takenAt: backup.takenAt.getTime(), checkedAt };
        table.drilled ||= backup.drilledDatabases?.includes(path) ?? false;
      }
    }
  }
  return found;
}

/** From worst to best. */
export const OFFSITE_STATES = ['damaged', 'missing', 'behind', 'expired', 'verified'] as const;
export type OffsiteCondition = (typeof OFFSITE_STATES)[number];

/** Compares a table's off-site copies with its restore points. */
export function offsiteCondition(
  copied: TableEvidence | undefined,
  local: TableEvidence | undefined,
): OffsiteCondition {
  if (!copied) return 'missing';
  if (copied.newest === 'damaged') return 'damaged';
  return (copied.good?.takenAt ?? 0) < (local?.good?.takenAt ?? 0) ? 'behind' : copied.newest;
}
