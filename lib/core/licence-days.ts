const DAY_MS = 86_400_000;

/** A licence with this many days left or fewer is reported as expiring soon. */
export const SOON_DAYS = 30;

/**
 * Returns the whole days from today (in `timeZone`, by default Deck's own) to a licence's last day (`YYYY-MM-DD`).
 * Negative once it has passed; undefined if the day is unknown.
 */
export function licenceDaysLeft(
  last: string | undefined,
  today: Date,
  timeZone?: string,
): number | undefined {
  const end = Date.parse(`${last}T00:00:00Z`);
  if (!last || Number.isNaN(end)) return undefined;
  // The Swedish locale formats dates as ISO does.
  const start = Date.parse(today.toLocaleDateString('sv', { timeZone }));
  return Math.round((end - start) / DAY_MS);
}
