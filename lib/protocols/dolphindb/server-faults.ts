// Tells an error that reports a fault of the cluster from one that only says that Deck's request does not fit this server.

import { explainRefId, isScriptError, refIdsIn } from '@/lib/core/diagnosis/error-codes';
import { errorPattern } from '@/lib/core/errors/system-errors';
import { touchesRows } from './reply-shape';

const MISFIT =
  /Syntax Error|Usage:|Unrecognized column|(?:can't|cannot) recogni[sz]e|expects? [\d~]+ argument/i;
const NO_FUNCTION = 'S00015';

/** Generous, because an administrator can waive any error that it misses. */
const FAULT = new RegExp(
  String.raw`<(?!Exception>)[a-z]+>|\b(?:${[
    String.raw`unavailable|not? (?:\w+ )?(?:available|ready|alive|online|initiali[sz]ed|found|enough)|isn't (?:available|ready)`,
    String.raw`offline|down|shut\w*|stopp\w+|dead|crash\w*|busy|locked|cancel\w+|abort\w*|interrupted|killed`,
    String.raw`disks?|space|quota|full|memory|bad_alloc|oom|too many|exceed\w*|insufficient|exhausted`,
    String.raw`corrupt\w*|checksum|damaged|broken|inconsistent|lost|missing|truncated|stale|dropped|conflict\w*|expired|meta file`,
    'recover(?:y|ing)|transactions?|replicas?|chunks?|volumes?',
    "i/?o|errno|read-only|no such|(?:doesn't|does not) exist",
    errorPattern('denied', 'not-permitted', 'io', 'corrupt', 'broken-pipe', 'not-directory'),
    String.raw`time(?:d)? ?out|connect\w*|sockets?|network|unreachable|refused`,
    "(?:failed|unable) to|(?:can't|cannot|couldn't|could not) (?:open|read|write|load|find|create|allocate)",
  ].join('|')})\b`,
  'i',
);

/** `reloadClusterConfig` judges the saved settings, and the words of its verdict are not documented. */
const REJECTS_SETTINGS =
  /=|\b(?:invalid|illegal|must|should|wrong|duplicate|config|cfg|param|option|setting|line|value)/i;

/**
 * True if the server's error says nothing about the cluster. A failure to read or write a table's rows is a fault,
 * unless the server did not understand the request.
 */
export function isMisfit(request: string, message: string): boolean {
  const codes = refIdsIn(message);
  if (codes.some((code) => explainRefId(code) && code !== NO_FUNCTION)) return false;
  if (codes.includes(NO_FUNCTION)) return true;
  const reason = reasonIn(message);
  if (request === 'reloadClusterConfig' && REJECTS_SETTINGS.test(reason)) return false;
  return MISFIT.test(reason) || (!touchesRows(request) && (codes.some(isScriptError) || !FAULT.test(reason)));
}

/** The server quotes the failed statement before the reason. */
export const reasonIn = (message: string): string => message.split(' => ').at(-1) ?? message;
