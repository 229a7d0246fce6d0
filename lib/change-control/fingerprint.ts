import { sha256 } from '@/lib/core/hashes/sha256';
import type { ExaminedIntent } from './intent';

/** Sizes, and the timeouts derived from them, grow with the data. They do not change what a step does. */
const MEASURED = /^(timeoutMs|bytes|rows)$|Bytes$|Rows$/;

type Replacer = (key: string, item: unknown) => unknown;

/** The targets of a text are only advice, and older fingerprints lack them. */
const withoutTargets = (item: unknown): unknown =>
  item instanceof Object && 'en' in item && 'zh' in item
    ? { ...item, targets: undefined, otherCluster: undefined }
    : item;

/** `reviewedState` changes with every write, and is read again when the run starts. */
const withoutSizes: Replacer = (key, item) =>
  key === 'reviewedState' || (typeof item === 'number' && MEASURED.test(key)) ? 0 : withoutTargets(item);

/** A revision's `online` only words its log, and older fingerprints lack it. */
const withoutLogHints = (item: unknown): unknown =>
  item instanceof Object && 'revisionId' in item && 'restart' in item ? { ...item, online: undefined } : item;

/** A stop's `majority` only adds a check, and older fingerprints lack it. */
const withoutChecks: Replacer = (key, item) =>
  key === 'majority' && item instanceof Object && 'controllers' in item
    ? undefined
    : withoutSizes(key, withoutLogHints(item));

/** A new version of Deck may reword a title while a request is waiting. */
const withoutTitles: Replacer = (key, item) =>
  key === 'title' && item instanceof Object && 'en' in item ? undefined : withoutChecks(key, item);

/** Returns a hash that is equal for two examinations exactly if they would do the same. */
export function fingerprintOf(subject: ExaminedIntent): string {
  return sha256(JSON.stringify(subject.work(), withoutTitles));
}

/** Returns whether the subject would do what was requested. Older stored fingerprints include the titles. */
export function hasFingerprint(subject: ExaminedIntent, stored: string): boolean {
  const work = subject.work();
  return [withoutTitles, withoutChecks].some((replacer) => sha256(JSON.stringify(work, replacer)) === stored);
}
