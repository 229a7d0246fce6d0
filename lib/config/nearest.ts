import { distance } from 'fastest-levenshtein';
import { knownNames } from './catalogue';

const LONGEST = 64;
const NAMES = knownNames().map((name) => ({ name, lower: name.toLowerCase() }));

/** Returns the parameter that a misspelled name most likely means, ignoring case. Allows one to three typos, depending on the name's length. */
export function nearestName(name: string): string | undefined {
  if (name.length > LONGEST || name.length < 3) return undefined;
  const lower = name.toLowerCase();
  const allowed = name.length >= 12 ? 3 : name.length >= 6 ? 2 : 1;
  const near = NAMES.filter((known) => Math.abs(known.lower.length - name.length) <= allowed)
    .map((known) => ({ name: known.name, slips: distance(lower, known.lower) }))
    .filter(({ slips }) => slips <= allowed);
  return near.sort((a, b) => a.slips - b.slips)[0]?.name;
}
