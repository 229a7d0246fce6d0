import { instantsOf, wallTime } from '@/lib/core/format/wall-time';
import type { ChangeRules } from './policy-schema';

const DAY = 86_400_000;
/** How far ahead freezes are listed. Longer than a run can be scheduled ahead. */
const HORIZON_DAYS = 35;

type Calendar = Pick<ChangeRules, 'timeZone' | 'windows' | 'exceptions'>;

/** A frozen period in ms since 1970. `to` is exclusive, and null if the period lasts beyond the horizon. */
export interface Freeze {
  from: number;
  to: number | null;
}

/** Returns the frozen periods that begin on one day, as wall times. */
function periodsOn(day: number, { windows, exceptions }: Calendar): [number, number][] {
  const date = new Date(day).toISOString().slice(0, 10);
  const kinds = exceptions.filter(({ from, to }) => from <= date && date <= to).map(({ kind }) => kind);
  const weekday = new Date(day).getUTCDay() || 7;
  const weekly = kinds.includes('open') ? [] : windows.filter(({ days }) => days.includes(weekday));
  const at = (time: string) => Date.parse(`${date}T${time}Z`);
  const periods = weekly.map(({ from, to }): [number, number] => [at(from), at(to) + (to > from ? 0 : DAY)]);
  return kinds.includes('frozen') ? [...periods, [day, day + DAY]] : periods;
}

/** Returns the freeze in force at `now` and the following ones, in order. Periods that touch are merged. */
export function freezesFrom(calendar: Calendar, now: number): Freeze[] {
  const zone = calendar.timeZone;
  const today = Math.floor(wallTime(now, zone) / DAY) * DAY;
  const days = Array.from({ length: HORIZON_DAYS + 2 }, (_, index) => today + (index - 1) * DAY);
  const periods = days
    .flatMap((day) => periodsOn(day, calendar))
    // When the clocks go back, a time occurs twice. The freeze covers both.
    .map(([from, to]) => ({ from: instantsOf(from, zone).first, to: instantsOf(to, zone).last }))
    .filter(({ from, to }) => to > from)
    .sort((a, b) => a.from - b.from);
  const merged: typeof periods = [];
  for (const period of periods) {
    const last = merged.at(-1);
    if (last && period.from <= last.to) last.to = Math.max(last.to, period.to);
    else merged.push(period);
  }
  const horizon = instantsOf(today + (HORIZON_DAYS + 1) * DAY, zone).first;
  return merged.filter(({ to }) => to > now).map(({ from, to }) => ({ from, to: to < horizon ? to : null }));
}

/** Returns the calendar of the freezes that hold running operations. */
export const holding = <C extends Calendar>(calendar: C): C => ({
  ...calendar,
  windows: calendar.windows.filter(({ holdsRuns }) => holdsRuns),
  exceptions: calendar.exceptions.filter(({ kind, holdsRuns }) => kind === 'open' || holdsRuns),
});

/** Returns the first freeze that overlaps the moment `at` or the `lastingMs` after it. */
export function freezeAt(freezes: Freeze[], at: number, lastingMs = 0): Freeze | undefined {
  return freezes.find(({ from, to }) => from <= at + lastingMs && (to === null || at < to));
}
