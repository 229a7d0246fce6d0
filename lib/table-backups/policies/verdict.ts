import { type DatabaseProtection, isOverdue } from './assess';

/** From worst to best. */
export const VERDICTS = [
  'damaged',
  'no-policy',
  'cannot-run',
  'unreachable',
  'overdue',
  'offsite-damaged',
  'rehearsal-failed',
  'backup-failed',
  'drill-failed',
  'not-backed-up',
  'uncovered',
  'unverified',
  'expired',
  'offsite-unreachable',
  'offsite-behind',
  'offsite-expired',
  'not-rehearsed',
  'drill-overdue',
  'backed-up',
  'tested',
  'dropped',
] as const;
export type BackupVerdict = (typeof VERDICTS)[number];

/** The names of the policies that have each problem. */
export interface PolicyProblems {
  cannotRun: string[];
  backupFailed: string[];
  drillFailed: string[];
  /** Concerns every policy of the cluster. */
  rehearsal?: 'failed' | 'incomplete' | undefined;
}

/** Returns the worst that is true of any table of a database. */
export function verdictOf(
  database: DatabaseProtection,
  problems: PolicyProblems,
  graceHours: { backup: number; drill: number },
  now: number,
): BackupVerdict {
  const { policies, offsite } = database;
  if (!database.exists) return 'dropped';
  const affects = (names: string[]) => policies.some((name) => names.includes(name));
  const holds: Record<Exclude<BackupVerdict, 'tested' | 'dropped'>, boolean> = {
    damaged: database.damaged.length > 0,
    'no-policy': policies.length === 0,
    'cannot-run': affects(problems.cannotRun),
    unreachable: database.unreachable,
    'offsite-unreachable': offsite === 'unreachable',
    overdue: isOverdue(database.backupDueAt, graceHours.backup, now),
    'offsite-damaged': offsite === 'damaged',
    'rehearsal-failed': problems.rehearsal === 'failed',
    'not-rehearsed': problems.rehearsal === 'incomplete',
    'backup-failed': affects(problems.backupFailed),
    'drill-failed': affects(problems.drillFailed),
    'not-backed-up': database.notBackedUp.length > 0,
    uncovered: database.uncovered.length > 0,
    unverified: database.unverified === true,
    expired: database.expired,
    'offsite-behind': offsite === 'missing' || offsite === 'behind' || offsite === 'same-host',
    'offsite-expired': offsite === 'expired' || offsite === 'unverified',
    'drill-overdue': isOverdue(database.drillDueAt, graceHours.drill, now),
    'backed-up': !database.tested,
  };
  return VERDICTS.find((verdict) => holds[verdict as keyof typeof holds]) ?? 'tested';
}

export const worstOf = (verdicts: BackupVerdict[]): BackupVerdict | undefined =>
  VERDICTS.find((verdict) => verdicts.includes(verdict));
