// Pages use this file, and a Temporal polyfill would add 19 kB to each of them.
import { intlZone } from './offset-zone';

const MINUTE = 60_000;
const DAY = 86_400_000;

/** Creating a formatter is slow, and a calendar needs hundreds of conversions. */
let cached: { zone: string | undefined; format: Intl.DateTimeFormat } | undefined;

/** Returns the UTC offset of a zone (default: the system's) at an instant, such as `+08:00`. */
export function offsetAt(at: number, zone: string | undefined): string {
  if (!cached || cached.zone !== zone) {
    const options = { timeZone: zone && intlZone(zone), timeZoneName: 'longOffset' } as const;
    cached = { zone, format: new Intl.DateTimeFormat('en', options) };
  }
  return /[+-]\d\d:\d\d/.exec(cached.format.format(at))?.[0] ?? '+00:00';
}

/** Returns the local time in a zone at an instant, treated as UTC. Both are in ms since 1970, cut to whole seconds. */
export const wallTime = (at: number, zone: string | undefined): number =>
  Math.floor(at / 1000) * 1000 - Date.parse(`1970-01-01T00:00${offsetAt(at, zone)}`);

/**
 * Returns the first and last instant at which the local time in a zone is `wall`. For a time that daylight saving
 * skips, both are the instant of the skip.
 */
export function instantsOf(wall: number, zone: string | undefined): { first: number; last: number } {
  const candidates = [wall - DAY, wall + DAY].map((near) => wall - (wallTime(near, zone) - near));
  const exact = candidates.filter((at) => wallTime(at, zone) === wall);
  if (exact.length > 0) return { first: Math.min(...exact), last: Math.max(...exact) };
  let at = Math.min(...candidates);
  while (wallTime(at, zone) < wall) at += MINUTE;
  return { first: at, last: at };
}
