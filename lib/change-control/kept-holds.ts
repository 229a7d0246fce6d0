// An update that does not mention `holdsRuns` keeps it. Pure.
import type { ChangeRules, FreezeException, FreezeWindow } from './policy-schema';

type Entry = FreezeWindow | FreezeException;

const daysOf = (entry: Entry): number[] => ('days' in entry ? entry.days : []);

/** Freezes have no ids. One replaces the stored one with its times, or else those that have left the list. */
function keep<T extends Entry>(given: T[], stored: T[]): T[] {
  const isSame = (a: T, b: T): boolean =>
    a.from === b.from && a.to === b.to && `${daysOf(a)}` === `${daysOf(b)}`;
  const removed = stored.filter((old) => !given.some((each) => isSame(each, old)));
  return given.map((entry) => {
    const same = stored.filter((old) => isSame(entry, old));
    const { holdsRuns = (same.length > 0 ? same : removed).some((old) => old.holdsRuns), ...rest } = entry;
    // Off is stored as absent, as older versions stored it.
    return { ...rest, ...(holdsRuns && !('kind' in entry && entry.kind === 'open') && { holdsRuns }) } as T;
  });
}

export const withKeptHolds = (given: ChangeRules, stored: ChangeRules): ChangeRules => ({
  ...given,
  windows: keep(given.windows, stored.windows),
  exceptions: keep(given.exceptions, stored.exceptions),
});
