import { Cron } from 'croner';

/** Returns the first time after `after` that matches a five-field cron expression in a time zone. Null if there is none, or the expression is invalid. */
export function nextOccurrence(cron: string | null, timeZone: string, after: Date): Date | null {
  if (cron?.trim().split(/\s+/).length !== 5) return null;
  try {
    return new Cron(cron, { timezone: timeZone }).nextRun(after);
  } catch {
    return null;
  }
}
