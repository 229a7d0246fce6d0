import { intlZone } from './offset-zone';
import { instantsOf, offsetAt, wallTime } from './wall-time';

/** Returns whether Deck can calculate with a zone, such as `Asia/Shanghai` or `UTC+8`. For typed zones, see `zoneProblem`. */
export function isZone(name: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone: intlZone(name) }));
  } catch {
    return false;
  }
}

/** Returns the start of a day (`YYYY-MM-DD`) in a zone (default: the server's), in ms since 1970. */
export const dayBegins = (day: string, zone?: string): number => instantsOf(Date.parse(day), zone).first;

/** Formats a time (ms since 1970) for a file, as local time in a zone with its UTC offset: `2026-12-20 22:34:44 +08:00`. */
export function zoned(at: number, zone?: string): string {
  const local = new Date(wallTime(at, zone)).toISOString().replace('T', ' ').slice(0, -5);
  return `${local} ${offsetAt(at, zone)}`;
}
