import { factsChanged, reviewAgain } from '@/lib/cluster/records/typed-name';
import { joined } from '@/lib/cluster/workloads/words';
import { type Consent, isCovered, openQuestions, outdatedTokens, stakesIn } from '@/lib/core/consent';
import { type AppError, refusalOf } from '@/lib/core/errors';
import { type Finding, forbids, type Question } from '@/lib/core/finding';
import type { Text } from '@/lib/core/text';
import { codeIsNotEnough } from './words';

function remedyOf(item: Question, consent: Consent): Text {
  if (consent.accepted.includes(item.rule) && !isCovered(item, consent, undefined)) return codeIsNotEnough;
  const { remedy, accept, routine } = item;
  // A hazard's own remedy names only the typed word, which is not enough.
  return remedy && accept === 'word' && !routine
    ? joined([remedy, reviewAgain], ' ', '')
    : (remedy ?? reviewAgain);
}

/** Returns the error for a review's blockers and unaccepted questions, if it has any. `name` is the cluster's. */
export function refusalFor(findings: Finding[], consent: Consent, name: string): AppError | undefined {
  const blockers = findings.filter(forbids);
  const open = openQuestions(findings, consent, name);
  const outdated = outdatedTokens(findings, consent);
  const changed = open.find((each) => stakesIn(outdated, each).length > 0);
  if (changed && blockers.length === 0) return factsChanged(changed);
  const against = [...blockers, ...open.map((each) => ({ ...each, remedy: remedyOf(each, consent) }))];
  return against.length > 0 ? refusalOf(against) : undefined;
}
