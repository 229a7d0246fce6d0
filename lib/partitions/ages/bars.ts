// The bars of a database's chart. Pure.
import { groupBy } from '@/lib/core/group-by';
import type { Month, Size } from './types';

const MOST_BARS = 18;

export interface Bar extends Size {
  /** A month as YYYY-MM, or a year. */
  label: string;
  /** Its first day. */
  start: string;
}

export const totalOf = (sizes: Size[]): Size =>
  sizes.reduce(
    (a, b) => ({
      partitions: a.partitions + b.partitions,
      rows: a.rows + b.rows,
      hotBytes: a.hotBytes + b.hotBytes,
      coldBytes: a.coldBytes + b.coldBytes,
    }),
    { partitions: 0, rows: 0, hotBytes: 0, coldBytes: 0 },
  );

export const bytesIn = ({ hotBytes, coldBytes }: Pick<Size, 'hotBytes' | 'coldBytes'>): number =>
  hotBytes + coldBytes;

/** Folds the oldest years into one bar each, until the rest fits. */
export function barsOf(months: Month[], most = MOST_BARS): Bar[] {
  let excess = months.length - most;
  return [...groupBy(months, ({ month }) => month.slice(0, 4))].flatMap(([year, own]): Bar[] => {
    if (excess <= 0)
      return own.map(({ month, ...size }) => ({ ...size, label: month, start: `${month}-01` }));
    excess -= own.length - 1;
    return [{ ...totalOf(own), label: year, start: `${year}-01-01` }];
  });
}
