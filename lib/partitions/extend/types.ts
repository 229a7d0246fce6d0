import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import type { TimeKeys } from '@/lib/protocols/dolphindb/time-levels';

/** Of one partition. Months differ in length, so they are not given in ms. */
export interface Width {
  unit: 'month' | 'ms';
  size: number;
}

/** What one level of the scheme gets. */
export interface Addition extends Omit<TimeKeys, 'keys'> {
  width: Width;
  /** The number of new values or ranges. */
  count: number;
  /** How many of the new values lie before the highest existing one. */
  gaps: number;
  /** The start of the first new partition. */
  start: WallTime;
  /** The end of the last new partition, excluded. */
  end: WallTime;
}

/** For the dialog. */
export interface ExtendShown {
  database: string;
  /** The last day that will have partitions, as YYYY-MM-DD: the input's, or the default. */
  until: string;
  /** Empty if there is nothing to add. */
  additions: Addition[];
}
