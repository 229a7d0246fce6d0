import { distance } from 'fastest-levenshtein';
import { knownNames, parameter, UNLISTED_NAMES } from './catalogue';

const MAX_LENGTH = 64;

/** Removes what is no typo: case, width, spaces, quotes, and the separators of other naming styles. */
const bare = (name: string): string =>
  name
    .normalize('NFKC')
    .replace(/[\s\p{Cf}_'"`-]/gu, '')
    .toLowerCase();

const NAMES = [...knownNames(), ...UNLISTED_NAMES].map((name) => ({ name, lower: bare(name) }));

/** Returns the parameter that a misspelled name most likely means. Allows one to three typos, depending on the name's length. */
export function nearestName(name: string): string | undefined {
  if (name.length > MAX_LENGTH) return undefined;
  const lower = bare(name);
  if (lower.length < 3) return undefined;
  const allowed = lower.length >= 12 ? 3 : lower.length >= 6 ? 2 : 1;
  const near = NAMES.filter((known) => Math.abs(known.lower.length - lower.length) <= allowed)
    .map((known) => ({ name: known.name, slips: distance(lower, known.lower) }))
    .filter(({ slips }) => slips <= allowed);
  return near.sort((a, b) => a.slips - b.slips)[0]?.name;
}

/** Like `nearestName`, for a name that may be a whole line of cluster.cfg, or the function that sets the parameter. */
export function meantName(typed: string): string | undefined {
  const name = typed.split('=', 1)[0]?.split('.').at(-1) ?? '';
  const setBy = (known: string): boolean => parameter(known)?.onlineFunction === name.trim();
  const [first, second] = knownNames().filter((known) => setBy(known) && parameter(known)?.name === known);
  // setDynamicConfig sets many parameters.
  return first !== undefined && second === undefined ? first : nearestName(name);
}
