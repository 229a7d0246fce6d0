// Days are YYYY-MM-DD, in the partitions' own time. Bytes are those of all replicas.
import type { Text } from '@/lib/core/text';
import type { RetentionPolicy } from '@/lib/protocols/dolphindb/retention';

export interface Size {
  partitions: number;
  rows: number;
  hotBytes: number;
  coldBytes: number;
}

/** A partition counts in the last month that it covers, so the months before a date add up to what a drop takes. */
export interface Month extends Size {
  /** As YYYY-MM. */
  month: string;
}

interface Missed {
  /** Data nodes that are down or did not respond. Sizes exclude their replicas. */
  missed: { node: string; why: Text }[];
}

export interface TimeDatabase {
  database: string;
  /** Absent while unknown. */
  bytes?: number | undefined;
  retention?: RetentionPolicy | undefined;
  /** The last day for which the scheme has a partition. */
  until?: string | undefined;
}

/** The databases with a time partition, the largest first. */
export interface TimeDatabases extends Missed {
  databases: TimeDatabase[];
  /** Those whose scheme Deck could not read, or did not reach in time. */
  unread: string[];
}

/** Data that is past its retention, but still there. */
export interface Overdue extends Size {
  /** A drop before this day takes nothing that the policy keeps. */
  before: string;
  /** The part that DolphinDB will never delete, because it looks only ten days back. */
  overlooked: Size;
}

export interface DatabaseAges extends Omit<TimeDatabase, 'bytes'>, Missed {
  /** The node's date. */
  today: string;
  /** Those with partitions, oldest first. */
  months: Month[];
  /** Partitions whose dates Deck cannot tell. */
  undated: Size;
  /** Why Deck will not drop its partitions. */
  doubt?: Text | undefined;
  overdue?: Overdue | undefined;
}
