// Which backups stand for the last days, weeks and months. Pure.

const DAY_MS = 86_400_000;

/** Returns the Monday of a day's week. Both are `YYYY-MM-DD`. */
function mondayOf(day: string): string {
  const date = new Date(day);
  return new Date(date.getTime() - ((date.getUTCDay() + 6) % 7) * DAY_MS).toISOString().slice(0, 10);
}

const PERIOD_OF = {
  daily: (day: string) => day,
  weekly: mondayOf,
  monthly: (day: string) => day.slice(0, 7),
};

/** Returns the newest item of each of the last `count` periods that have one. `dayOf` returns `YYYY-MM-DD`. */
export function newestPerPeriod<T>(
  newestFirst: T[],
  dayOf: (item: T) => string,
  period: keyof typeof PERIOD_OF,
  count: number,
): T[] {
  const newest = new Map<string, T>();
  for (const item of newestFirst) {
    const key = PERIOD_OF[period](dayOf(item));
    if (!newest.has(key) && newest.size < count) newest.set(key, item);
  }
  return [...newest.values()];
}
