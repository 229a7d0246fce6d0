import { isFuture } from '@/lib/core/time/clock';
import type { DatabaseSummary } from './manifest';

/** "Verified" expires when a file of the restore point or off-site copy has not been read for this long. */
export const VERIFIED_DAYS = 30;

/** The known damage of a restore point or an off-site copy. */
export interface Damage {
  /** When it was first seen, in ms since 1970. */
  at: number;
  /** The first bad or missing files, relative to the restore point. Empty if the manifest or file list is bad. */
  files: string[];
  /** The databases that cannot be restored. Null: all of them. */
  databases: string[] | null;
  /** What the host or the storage reported. */
  seen: string;
  /** Matching hashes do not end it, because DolphinDB itself rejected the files. */
  lasting?: true;
  /** Whether the restore point's manifest was not there. Unset for off-site copies. */
  notFound?: boolean;
}

/** What is known about a restore point or an off-site copy. */
export interface Evidence {
  /** Every file has been read since then, in ms since 1970. */
  checkedAt: number | undefined;
  damage: Damage | undefined;
  /** Deck could not get at its directory in the last round. */
  isUnreachable?: boolean | undefined;
  /** It was not found because its disk is not there, so its damage is no evidence. */
  isUnmounted?: boolean | undefined;
  databases: Pick<DatabaseSummary, 'unverified'>[];
}

/** The statuses of a restore point without known damage. */
export const UNDAMAGED = ['verified', 'unverified'];

/** Returns why a backup could not be verified when it was taken, if it could not. */
export const whyUnverified = (databases: Pick<DatabaseSummary, 'unverified'>[]): string | undefined =>
  databases.find(({ unverified }) => unverified)?.unverified;

/** Returns the status of a backup without known damage. */
export const statusOf = (databases: Pick<DatabaseSummary, 'unverified'>[]): string =>
  whyUnverified(databases) ? 'unverified' : 'verified';

export const CONDITIONS = ['verified', 'expired', 'damaged', 'unreachable', 'unverified'] as const;
export type Condition = (typeof CONDITIONS)[number];

/** Returns whether it would restore today: as a whole, or only `database`. */
export function conditionOf(
  { checkedAt, damage, isUnreachable, isUnmounted, databases }: Evidence,
  now: number,
  database?: DatabaseSummary['path'],
): Condition {
  if (isUnmounted) return 'unreachable';
  if (damage && (!database || !damage.databases || damage.databases.includes(database))) return 'damaged';
  if (isUnreachable) return 'unreachable';
  if (whyUnverified(databases)) return 'unverified';
  if (checkedAt === undefined || isFuture(checkedAt, now)) return 'expired';
  return now - checkedAt <= VERIFIED_DAYS * 86_400_000 ? 'verified' : 'expired';
}

/** Like `conditionOf`, but a backup that Deck has never read in its present location has no verification to expire. */
export function detailedCondition(evidence: Evidence, now: number): Condition {
  const condition = conditionOf(evidence, now);
  return condition === 'expired' && !evidence.checkedAt ? 'unverified' : condition;
}
