/** Clocks that differ by more than this cannot both be trusted with dates. */
export const CLOCK_LIMIT_MS = 3_600_000;

/** Allows for small corrections of the clock, and for a record that was made just after `now` was read. */
const AHEAD_MS = 5 * 60_000;

/** Returns the latest date that a correct clock can have recorded by `now`. */
export const latestCredible = (now: Date | number = Date.now()): Date => new Date(Number(now) + AHEAD_MS);

/** Returns whether only a wrong clock explains this date. Such a record is no evidence of anything. */
export const isFuture = (at: Date | number, now: Date | number): boolean =>
  Number(at) > Number(now) + AHEAD_MS;

/** Returns a stored time in ms for a comparison. One that is absent or in the future is 0, so any other outranks it. */
export const credible = (at: Date | number | undefined, now: Date | number = Date.now()): number =>
  at === undefined || isFuture(at, now) ? 0 : Number(at);

/** Returns how far the hosts are ahead of Deck, if at least half of them differ from it by more than the limit. */
export function hostsAheadBy(offsetsMs: number[]): number | undefined {
  const byDistance = offsetsMs.toSorted((a, b) => Math.abs(a) - Math.abs(b));
  const middle = byDistance[Math.floor(byDistance.length / 2)] ?? 0;
  return Math.abs(middle) > CLOCK_LIMIT_MS ? middle : undefined;
}
