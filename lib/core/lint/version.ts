/** Compares versions number by number (`2.00.9.4` < `2.00.11`), for use with `sort`. DolphinDB's are not semver. */
export function compareVersions(a: string, b: string): number {
  const left = numbers(a);
  const right = numbers(b);
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const difference = (left[index] ?? 0) - (right[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

export const below = (a: string, b: string): boolean => compareVersions(a, b) < 0;

/** `3.00.2` and `3.00.2.0` are the same version, and `3.00.2.1` is another. */
export const sameVersion = (a: string, b: string): boolean => compareVersions(a, b) === 0;

/** Returns the first dotted number in a server's version text that is not a date. Empty if there is none. */
export const versionNumberIn = (text: string): string => /(?<![\d.])\d{1,2}(?:\.\d+)+/.exec(text)?.[0] ?? '';

/** Returns whether `version` is above a licence's `limit`. Only the components in the limit count: limit `2` allows 2.00.11. */
export function above(version: string, limit: string): boolean {
  const length = numbers(limit).length;
  return below(limit, numbers(version).slice(0, length).join('.'));
}

/** Returns whether a version has the changes that 2.00.18 and 3.00.5 both made: to streaming HA and to cache limits. */
export const hasStricterSettings = (version: string): boolean =>
  !below(version, below(version, '3') ? '2.00.18' : '3.00.5');

/** The first 3.00 release with the changes of each 2.00 release. Both lines are maintained side by side. */
const TWINS = [
  ['2.00.18', '3.00.5'],
  ['2.00.17', '3.00.4'],
  ['2.00.16', '3.00.3'],
  ['2.00.14', '3.00.2'],
  ['2.00.13', '3.00.1'],
] as const;

/** Like `below`, but also true for a 3.00 release that came out before the 2.00 release `b`. */
export function predates(a: string, b: string): boolean {
  const twin = below(b, '3') && !below(a, '3') && TWINS.find(([own]) => !below(b, own))?.[1];
  return below(a, twin || b);
}

function numbers(version: string): number[] {
  return (/^\d{1,6}(\.\d{1,6}){0,5}/.exec(version)?.[0] ?? '').split('.').filter(Boolean).map(Number);
}
