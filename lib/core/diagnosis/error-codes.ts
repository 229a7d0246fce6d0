import table from './error-codes.json';
import type { Explanation } from './signature';

/** The codes in DolphinDB's manual that concern an administrator. The selection and the impacts are model-labelled. */
const errorCodes = table as Record<string, Explanation>;

/** The manual's other codes, as numbers and ranges: mistakes in a user's script. */
const SCRIPT_ERRORS = [
  '3 9 16 1001-1002 1014-1015 1018 1020 1024 1056 1058-1059 1064-1065 1067 2000-2057 2059',
  '3000-3003 3005 3007 3012-3015 3017-3019 3024 3027-3028 3036-3042 4001-4003 4006 4008',
  '5000-5001 5003-5017 6000-6013 7002-7006 9000-9009 10001 10003-10009 12007-12008',
]
  .flatMap((row) => row.split(' '))
  .map((range) => range.split('-').map(Number));

/** Errors wrap one another only a few levels deep. */
const MAX_CODES = 8;

/** Returns the error codes in a message, in order. The server spells them `RefId: S00002`, `RefId:S00002` and `RefId: 00020`. */
export function refIdsIn(message: string): string[] {
  const found: string[] = [];
  if (!/RefId/i.test(message)) return found;
  for (const [, digits] of message.matchAll(/RefId\s{0,8}[:：]\s{0,8}S?(\d{5})\b/gi))
    if (found.push(`S${digits}`) === MAX_CODES) break;
  return found;
}

/** Explains an error code; undefined for script errors and unknown codes. */
export function explainRefId(refId: string): Explanation | undefined {
  return Object.hasOwn(errorCodes, refId) ? { ...(errorCodes[refId] as Explanation), refId } : undefined;
}

/** True for the code of a mistake in a user's script. */
export function isScriptError(refId: string): boolean {
  const number = Number(refId.slice(1));
  return SCRIPT_ERRORS.some(([from = 0, to = from]) => number >= from && number <= to);
}
