import { digestOf } from '@/lib/core/hashes/digest';
import { canonicalJson } from './differences';

/** Returns the version of a value that a save replaces. It depends on the content alone, so it is stored nowhere. */
export const versionOf = (value: unknown): string => digestOf([canonicalJson(value)]);
