import { intlZone } from './offset-zone';

const MINUTE = 60_000;
const DAY = 86_400_000;

/** Creating a formatter is slow, and a calendar needs hundreds of conversions. */
let cached: { zone: string; format: Intl.DateTimeFormat } | undefined;

/** Returns the local time in a zone at an instant, treated as UTC. Both are in ms since 1970. */
export function wallTime(at: number, zone: string): number {
  if (cached?.zone !== zone) {
    const options = { timeZone: intlZone(zone), dateStyle: 'short', timeStyle: 'medium' } as const;
    cached = { zone, format: new Intl.DateTimeFormat('sv-SE', options) };
  }
  return Date.parse(`${cached.format.format(at).replace(' ', 'T')}Z`);
}

/**
 * Returns the first and last instant at which the local time in a zone is `wall`. For a time that daylight saving
 * skips, both are the instant of the skip.
 */
export function instantsOf(wall: number, zone: string): { first: number; last: number } {
  const candidates = [wall - DAY, wall + DAY].map((near) => wall - (wallTime(near, zone) - near));
  const exact = candidates.filter((at) => wallTime(at, zone) === wall);
  if (exact.length > 0) return { first: Math.min(...exact), last: Math.max(...exact) };
  let at = Math.min(...candidates);
  while (wallTime(at, zone) < wall) at += MINUTE;
  return { first: at, last: at };
}
