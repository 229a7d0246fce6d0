import type { Span } from '@/lib/cluster/time-partitions/types';

/** Counts of the partitions that go. Bytes are those of all replicas. */
export interface Amount {
  partitions: number;
  rows: number;
  hotBytes: number;
  coldBytes: number;
  /** From the first date to the end of the last. Absent if nothing goes. */
  span?: Span | undefined;
}

/** If the tables of a database share chunks, each table's bytes are its share by rows. */
export interface TableLoss extends Amount {
  name: string;
}

export interface Replication {
  /** The cluster's part in asynchronous replication. */
  role: 'none' | 'master' | 'slave' | 'unknown';
  /** Whether a master replicates this database. Absent if Deck could not find out. */
  isReplicated?: boolean | undefined;
  /** The controllers of the slave clusters that have connected, as `ip:port`. Absent if Deck could not list them. */
  slaves?: string[] | undefined;
}

/** A verified restore point with some of the partitions, as they are now. */
export interface Holder {
  id: string;
  /** ISO time. */
  takenAt: string;
  tables: string[];
  partitions: number;
}

/** Partitions of one table with rows that no restore point holds. */
export interface NotHeld {
  table: string;
  partitions: number;
  /** The months in which they begin, as `YYYY-MM`, in order. */
  months: string[];
  /** The month in which the last one ends, if that is a later one. */
  lastMonth?: string;
}

/** What deleting some partitions of a database takes away, and where it can be restored from. */
export interface Loss extends Amount {
  database: string;
  tables: TableLoss[];
  replication: Replication;
  restorePoints: Holder[];
  notHeld: NotHeld[];
  /** The ids of restore points that might hold the rest, but that Deck could not read. */
  unreadPoints: string[];
  /** The ids of the backups that have, or may have, some copy of the rest. It may be older. */
  olderPoints?: string[] | undefined;
}
