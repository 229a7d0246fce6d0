import { z } from 'zod';
import type { Text } from '@/lib/core/text';

/** Epoch ms on Deck's clock. `to` is excluded. */
export interface Period {
  from: number;
  to: number;
}

export const GroupBy = z.enum(['shape', 'user']);
export type GroupBy = z.infer<typeof GroupBy>;

/** A query that a node has finished. Times are epoch ms on Deck's clock. */
export interface FinishedQuery {
  node: string;
  user: string;
  text: string;
  startedAt: number;
  tookMs: number;
  /** Empty when it succeeded. */
  error: string;
}

export interface QueryTotals {
  count: number;
  totalMs: number;
  meanMs: number;
  longestMs: number;
  failures: number;
}

export interface QueryGroup extends QueryTotals {
  /** The shape, or the user's name. */
  key: string;
  /** Who ran this shape, or the shapes that this user ran. The few that took most time. */
  top: { key: string; count: number; totalMs: number }[];
  /** The same group in the period before. Absent if it did not run then, or if that is unknown. */
  before?: QueryTotals;
  /** Absent if nothing stands out, or if the period before could not be read. */
  change?: 'new' | 'slower';
  /** The slowest query, with secrets masked. Viewers do not get it. */
  example?: FinishedQuery;
}

/** Groups in order of their total time. `rest` sums up those that are not listed. */
export interface Grouping {
  groups: QueryGroup[];
  rest?: QueryTotals;
}

/** What one node contributed. */
export interface NodeCoverage {
  node: string;
  /** `recent` is the node's short list in memory, for a node without a job log. `none` means that it is missing. */
  source: 'log' | 'recent' | 'none';
  /** Why it is missing or incomplete, and what to do. */
  why?: Text;
  /** The time of its oldest record, if that is later than the start of the period before. */
  since?: number;
  unreadableLines: number;
}

export interface Workload {
  period: Period;
  totals: QueryTotals;
  /** The period of the same length that ends where this one starts. Absent if the logs do not cover it. */
  before?: QueryTotals;
  shapes: Grouping;
  users: Grouping;
  /** How many of Deck's own queries were left out. */
  hidden: number;
  unreadableLines: number;
  nodes: NodeCoverage[];
}

export interface WorkloadProgress {
  readBytes: number;
  totalBytes: number;
}
