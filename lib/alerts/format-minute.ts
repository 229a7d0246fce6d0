/** Formats a time (ms since 1970) to the minute in UTC, so that it is the same for every reader. */
export function minuteOf(at: number): string {
  return `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
