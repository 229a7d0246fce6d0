import { tokenOf } from '@/lib/core/findings/consent';
import { type Finding, isQuestion, type Question } from '@/lib/core/findings/finding';
import { digestOf } from '@/lib/core/hashes/digest';

/** Returns what to print after --accept. If nothing depends on the data, one code serves for all nodes. */
export const flagOf = (item: Question): string => (item.covers ? tokenOf(item) : item.rule);

/** Returns a finding as the API lists it. */
export const withKeys = <F extends Finding>(
  item: F,
): F & { key: string; flag?: string; fingerprint?: string } => ({
  ...item,
  key: tokenOf(item),
  ...(isQuestion(item) && {
    flag: flagOf(item),
    ...(item.deletes && { fingerprint: digestOf(item.covers ?? []) }),
  }),
});
