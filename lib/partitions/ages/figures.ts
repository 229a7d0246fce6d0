// A database's size by age. Pure.
import { retainedSpan, retentionFate, retentionLimit } from '@/lib/cluster/time-partitions/expiry';
import { DAY_MS, dayOf, reachOf } from '@/lib/cluster/time-partitions/spans';
import type { DatedChunk, DatedDatabase, DateLevel } from '@/lib/cluster/time-partitions/types';
import { groupBy } from '@/lib/core/group-by';
import { amountOf } from '../loss/amounts';
import type { DatabaseAges, Overdue, Size } from './types';

function sizeOf(chunks: DatedChunk[]): Size {
  const { span: _, ...size } = amountOf(chunks);
  return size;
}

/** A row needs a partition at every level, so the level that ends first counts. */
export function lastDayOf(levels: DateLevel[]): string | undefined {
  const ends = levels.flatMap((level) => reachOf(level)?.end ?? []);
  return ends.length > 0 ? dayOf(Math.min(...ends) - 1) : undefined;
}

function overdueOf({ chunks, retention, now }: DatedDatabase): Overdue | undefined {
  if (!retention) return undefined;
  const limit = retentionLimit(retention, now);
  const endOf = ({ partition }: DatedChunk) => retainedSpan(partition, retention)?.end ?? now;
  const past = chunks.filter((chunk) => chunk.span && endOf(chunk) <= limit);
  if (past.length === 0) return undefined;
  const end = past.map(endOf).reduce((a, b) => Math.max(a, b));
  return {
    ...sizeOf(past),
    before: dayOf(Math.min(limit, end + DAY_MS - 1)),
    overlooked: sizeOf(
      past.filter(({ partition }) => retentionFate(partition, retention, now) === 'overlooked'),
    ),
  };
}

export function agesOf(db: DatedDatabase): DatabaseAges {
  const { database, retention, doubt, missed } = db;
  const byMonth = groupBy(db.chunks, ({ span }) => (span ? dayOf(span.end - 1).slice(0, 7) : ''));
  return {
    database,
    today: dayOf(db.now),
    retention,
    until: lastDayOf(db.dateLevels ?? []),
    months: [...byMonth]
      .flatMap(([month, chunks]) => (month ? { month, ...sizeOf(chunks) } : []))
      .sort((a, b) => (a.month < b.month ? -1 : 1)),
    undated: sizeOf(byMonth.get('') ?? []),
    doubt,
    overdue: overdueOf(db),
    missed,
  };
}
