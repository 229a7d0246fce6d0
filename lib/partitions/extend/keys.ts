// Which keys extend a time level. Times are the server's wall-clock times, treated as UTC. Pure.
import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import { type TimeKeys, type TimeType, timeOfKey, UNIT_MS } from '@/lib/protocols/dolphindb/time-levels';
import type { Width } from './types';

/** Per level and run. It allows a year of hourly partitions. */
export const MAX_ADDED = 10_000;
const YEAR: Width = { unit: 'month', size: 12 };
const YEAR_MS = 366 * UNIT_MS.DATE;

/** Evenly spaced keys: `origin`, and every `width` after it. */
export interface Grid {
  origin: WallTime;
  width: Width;
}

export function keyAt({ origin, width: { unit, size } }: Grid, index: number): WallTime {
  if (unit === 'ms') return origin + index * size;
  const date = new Date(origin);
  return date.setUTCMonth(date.getUTCMonth() + index * size);
}

const monthOf = (time: WallTime): number =>
  new Date(time).getUTCFullYear() * 12 + new Date(time).getUTCMonth();

/** Returns the index of the grid's first key that is later than `time`. */
function indexAfter(grid: Grid, time: WallTime): number {
  const { origin, width } = grid;
  const distance = width.unit === 'ms' ? time - origin : monthOf(time) - monthOf(origin);
  const index = Math.max(0, Math.floor(distance / width.size));
  return keyAt(grid, index) > time ? index : index + 1;
}

const valueWidth = (type: TimeType): Width =>
  type === 'MONTH' ? { unit: 'month', size: 1 } : { unit: 'ms', size: UNIT_MS[type] };

/** Returns the first time after a level's highest key that has no partition. A range excludes its upper bound. */
export const endOf = ({ kind, type, last }: Pick<TimeKeys, 'kind' | 'type'> & { last: string }): WallTime =>
  keyAt({ origin: timeOfKey(last), width: valueWidth(type) }, kind === 'RANGE' ? 0 : 1);

/** A range from one day of a month to the same day of another has both kinds of width. Months come first. */
function widthsOf(start: WallTime, end: WallTime): Width[] {
  const months: Width = { unit: 'month', size: monthOf(end) - monthOf(start) };
  const isMonths = new Date(start).getUTCDate() <= 28 && keyAt({ origin: start, width: months }, 1) === end;
  return [...(isMonths ? [months] : []), { unit: 'ms', size: end - start }];
}

/**
 * Continues the newest two neighbouring ranges of equal width, so that an odd last range is not repeated. If there are
 * none, it continues the last range, in steps of at most a year.
 */
function rangeGrid(type: TimeType, bounds: WallTime[]): Grid {
  const widthsTo = (i: number) =>
    widthsOf(bounds[i - 1] ?? 0, bounds[i] ?? 0).filter(({ unit }) => unit === 'month' || type !== 'MONTH');
  for (let i = bounds.length - 1; i > 1; i--) {
    const earlier = widthsTo(i - 1);
    const width = widthsTo(i).find(({ unit, size }) =>
      earlier.some((each) => each.unit === unit && each.size === size),
    );
    if (width) return { origin: bounds[i] ?? 0, width };
  }
  const [previous = 0, origin = 0] = bounds.slice(-2);
  const [width = YEAR] = origin - previous > YEAR_MS ? [] : widthsTo(bounds.length - 1);
  return { origin, width };
}

/**
 * Values continue from the newest one that is not in the future, so that gaps ahead are filled and those in the past
 * stay.
 */
export function gridOf({ kind, type, keys }: TimeKeys, now: WallTime): Grid {
  const times = keys.map(timeOfKey);
  if (kind === 'RANGE') return rangeGrid(type, times);
  return { origin: times.findLast((time) => time <= now) ?? times[0] ?? now, width: valueWidth(type) };
}

/**
 * Returns the values or upper bounds that a level lacks to hold every time before `end`. It stops at one more than
 * `MAX_ADDED`.
 */
export function missingKeys({ kind, keys }: TimeKeys, grid: Grid, end: WallTime): WallTime[] {
  const times = keys.map(timeOfKey);
  const last = times.at(-1) ?? 0;
  const missing: WallTime[] = [];
  if (kind === 'RANGE') {
    for (let i = indexAfter(grid, last); (missing.at(-1) ?? last) < end && missing.length <= MAX_ADDED; i++)
      missing.push(keyAt(grid, i));
    return missing;
  }
  const known = new Set(times);
  for (let i = 0; keyAt(grid, i) < end && missing.length <= MAX_ADDED; i++)
    if (!known.has(keyAt(grid, i))) missing.push(keyAt(grid, i));
  return missing;
}

/** Whether every key is a time, none is repeated, and a RANGE level has a range. */
export function isReadable({ kind, keys }: TimeKeys): boolean {
  const times = keys.map(timeOfKey);
  const ascends = times.every((time, i) => time > (times[i - 1] ?? Number.NEGATIVE_INFINITY));
  return ascends && times.length > (kind === 'RANGE' ? 1 : 0);
}

export const yearAfter = (now: WallTime): WallTime => keyAt({ origin: now, width: YEAR }, 1);

/** Such as `2027-01-03`, or `2027-01-03 09:30` if it is not midnight. */
export const wallText = (time: WallTime): string =>
  new Date(time).toISOString().slice(0, -8).replace('T', ' ').replace(' 00:00', '');
