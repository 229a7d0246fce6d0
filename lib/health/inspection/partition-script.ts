// Times are the server's wall-clock times, treated as UTC.
import type { TimeLevel } from '@/lib/protocols/dolphindb/inspection';
import { literal } from '@/lib/protocols/dolphindb/server-jobs';

export const DAY_MS = 86_400_000;
const YEAR_MS = 366 * DAY_MS;
const MAX_RANGES = 10_000;
const UNIT_MS = { DATE: DAY_MS, DATEHOUR: 3_600_000, DATETIME: 1000, TIMESTAMP: 1 };

function timeOf(key: string): number {
  const [year = 0, month = 1, day = 1, ...clock] = (key.match(/\d+/g) ?? []).map(Number);
  return Date.UTC(year, month - 1, day, ...clock);
}

const monthOf = (time: number): number => new Date(time).getUTCFullYear() * 12 + new Date(time).getUTCMonth();
const startOf = (month: number): number => Date.UTC(Math.floor(month / 12), month % 12);
const startsMonth = (time: number): boolean => startOf(monthOf(time)) === time;

/** Returns the first time that has no partition. A range excludes its upper bound. */
export function endOf({ kind, type, last }: TimeLevel): number {
  const time = timeOf(last);
  if (kind === 'RANGE') return time;
  return type === 'MONTH' ? startOf(monthOf(time) + 1) : time + UNIT_MS[type];
}

/** New ranges start with the last bound, and are as wide as the last range but at most a year. */
function newKeys(level: TimeLevel, until: number): string {
  const { kind, type } = level;
  const last = timeOf(level.last);
  const previous = timeOf(level.previous);
  const offsets = (distance: number, width: number): string => {
    if (kind === 'VALUE') return `(1..${Math.ceil(distance)})`;
    const step = Math.max(width, Math.ceil(distance / MAX_RANGES));
    return `(0..${Math.ceil(distance / step)})${step > 1 ? ` * ${step}` : ''}`;
  };
  if (type === 'MONTH' || (kind === 'RANGE' && startsMonth(last) && startsMonth(previous))) {
    const width = Math.min(12, monthOf(last) - monthOf(previous));
    const months = `${level.last.slice(0, 7)}M + ${offsets(monthOf(until) - monthOf(last), width)}`;
    if (type === 'MONTH') return months;
    return type === 'DATE' ? `date(${months})` : `${type.toLowerCase()}(date(${months}))`;
  }
  const unit = UNIT_MS[type];
  const first = type === 'DATEHOUR' ? `datehour(${level.last}:00:00)` : level.last.replace(' ', 'T');
  const added = offsets((until - last) / unit, Math.min(YEAR_MS, last - previous) / unit);
  // A month in milliseconds overflows an INT.
  return `${first} + ${type === 'TIMESTAMP' ? 'long' : ''}${added}`;
}

/** Returns a script that extends a level to a year from now. Deck only shows it. */
export function extensionScript(database: string, level: TimeLevel, now: number): string {
  const name = level.kind === 'RANGE' ? 'addRangePartitions' : 'addValuePartitions';
  return `${name}(database(${literal(database)}), ${newKeys(level, now + YEAR_MS)}, ${level.level})`;
}
