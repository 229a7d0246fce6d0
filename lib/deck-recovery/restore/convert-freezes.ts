// Rules have one time zone, so freezes from rules with another zone must be converted.
import { isDeepStrictEqual } from 'node:util';
import type { ChangeRules, FreezeException, FreezeWindow } from '@/lib/change-control/policy-schema';
import { wallTime } from '@/lib/core/format/wall-time';

const DAY_MS = 86_400_000;

/** Returns each distance between the clocks of two zones during the next year, in ms. */
function shiftsBetween(from: string, to: string, now: number): number[] {
  const days = Array.from({ length: 367 }, (_, index) => (Math.floor(now / DAY_MS) + index) * DAY_MS);
  const before = days.map((at) => wallTime(at, from));
  return [...new Set(days.map((at, index) => wallTime(at, to) - (before[index] ?? at)))];
}

const shiftedTime = (time: string, shift: number): number => Date.parse(`1970-01-01T${time}Z`) + shift;
const daysMoved = ({ from }: FreezeWindow, shift: number): number =>
  Math.floor(shiftedTime(from, shift) / DAY_MS);

function shiftWindow(window: FreezeWindow, shift: number): FreezeWindow {
  const clock = (time: string) => new Date(shiftedTime(time, shift)).toISOString().slice(11, 16);
  const days = window.days.map((day) => ((day + 6 + daysMoved(window, shift)) % 7) + 1);
  return { ...window, days: days.sort((a, b) => a - b), from: clock(window.from), to: clock(window.to) };
}

/** Frozen days are whole days, so they grow to every day that they touch. */
function widenDays(exception: FreezeException, shifts: number[]): FreezeException {
  const date = (day: string, shift: number) => new Date(Date.parse(day) + shift).toISOString().slice(0, 10);
  const from = date(exception.from, Math.min(...shifts));
  const to = date(exception.to, DAY_MS - 1 + Math.max(...shifts));
  // A year after 9999 begins with a sign.
  return { ...exception, from, to: to.startsWith('+') ? exception.to : to };
}

/**
 * Returns `restored` in the zone of `later`, freezing at least the same moments. A freeze that both have is not
 * converted, because its zone was corrected on purpose. With daylight saving, a window gets a copy for each season.
 */
export function convertFreezes(restored: ChangeRules, later: ChangeRules, now: number): ChangeRules {
  if (restored.timeZone === later.timeZone) return restored;
  const shifts = shiftsBetween(restored.timeZone, later.timeZone, now);
  const isShared = (freeze: object) =>
    [...later.windows, ...later.exceptions].some((each) => isDeepStrictEqual(each, freeze));
  const own = restored.windows.filter((each) => !isShared(each));
  // An open day would lift the window of a neighbouring day.
  const changesDay = own.some((each) => shifts.some((shift) => daysMoved(each, shift) !== 0));
  return {
    ...restored,
    timeZone: later.timeZone,
    windows: [
      ...restored.windows.filter(isShared),
      ...own.flatMap((each) => shifts.map((shift) => shiftWindow(each, shift))),
    ],
    exceptions: restored.exceptions.flatMap((each) => {
      if (each.kind === 'open') return changesDay ? [] : [each];
      return [isShared(each) ? each : widenDays(each, shifts)];
    }),
  };
}
