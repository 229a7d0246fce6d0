import { UsageError } from '../usage-error';

/** Returns the value of a flag that counts something. Throws `UsageError`. */
export function countOf(flag: string, given: string | undefined, least: number): number | undefined {
  if (given === undefined) return undefined;
  if (/^\d{1,9}$/.test(given) && Number(given) >= least) return Number(given);
  throw new UsageError({
    en: `--${flag} must be a whole number, ${least} or more`,
    zh: `--${flag} 须为不小于 ${least} 的整数`,
  });
}
