const DAY_MS = 86_400_000;

/** By zone. Creating a formatter is slow, and the list of clusters needs one in every row. */
const formats = new Map<string | undefined, Intl.DateTimeFormat>();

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
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('sv', { timeZone });
  formats.set(timeZone, format);
  const start = Date.parse(format.format(today));
  return Math.round((end - start) / DAY_MS);
}
