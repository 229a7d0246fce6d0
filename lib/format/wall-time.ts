const MINUTE = 60_000;
const DAY = 86_400_000;

/** Creating a formatter is slow, and a calendar needs hundreds of conversions. */
let cached: { zone: string; format: Intl.DateTimeFormat } | undefined;

/** Returns what the clocks of a zone show at a moment, as if that were UTC. Both in ms since 1970. */
export function wallTime(at: number, zone: string): number {
  if (cached?.zone !== zone) {
    const options = { timeZone: zone, dateStyle: 'short', timeStyle: 'medium' } as const;
    cached = { zone, format: new Intl.DateTimeFormat('sv-SE', options) };
  }
  return Date.parse(`${cached.format.format(at).replace(' ', 'T')}Z`);
}

/** Returns the first and last moment at which the clocks of a zone show `wall`. For a time that daylight saving skips, both are the moment of the skip. */
export function instantsOf(wall: number, zone: string): { first: number; last: number } {
  const candidates = [wall - DAY, wall + DAY].map((near) => wall - (wallTime(near, zone) - near));
  const exact = candidates.filter((at) => wallTime(at, zone) === wall);
  if (exact.length > 0) return { first: Math.min(...exact), last: Math.max(...exact) };
  let at = Math.min(...candidates);
  while (wallTime(at, zone) < wall) at += MINUTE;
  return { first: at, last: at };
}
