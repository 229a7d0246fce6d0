import { intlZone } from './offset-zone';

/** Returns whether Deck can calculate with a zone, such as `Asia/Shanghai` or `UTC+8`. For typed zones, see `zoneProblem`. */
export function isZone(name: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone: intlZone(name) }));
  } catch {
    return false;
  }
}

/** Returns the local time in a zone, such as `2026-12-20 22:34:44`. */
const wallClock = (at: number, timeZone: string | undefined) =>
  new Date(at).toLocaleString('sv-SE', { timeZone: timeZone && intlZone(timeZone) });

/** Returns a zone's UTC offset at an instant, in ms; positive if ahead of UTC. */
function ahead(at: number, zone: string | undefined): number {
  const whole = Math.floor(at / 1000) * 1000;
  return Date.parse(`${wallClock(whole, zone).replace(' ', 'T')}Z`) - whole;
}

/** Returns the start of a day (`YYYY-MM-DD`) in a zone (default: the server's), in ms since 1970. */
export function dayBegins(day: string, zone?: string): number {
  const utc = Date.parse(day);
  return utc - ahead(utc - ahead(utc, zone), zone);
}

/** Formats a time (ms since 1970) for a file, as local time in a zone with its UTC offset: `2026-12-20 22:34:44 +08:00`. */
export function zoned(at: number, zone?: string): string {
  const minutes = Math.round(ahead(at, zone) / 60_000);
  const hours = Math.floor(Math.abs(minutes) / 60);
  const rest = Math.abs(minutes) % 60;
  const offset = [hours, rest].map((part) => String(part).padStart(2, '0')).join(':');
  return `${wallClock(at, zone)} ${minutes < 0 ? '-' : '+'}${offset}`;
}
