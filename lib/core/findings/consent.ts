// A consent is a list of tokens, each CODE[@SUBJECT][:STAKE]. The stake is a digest of all that a question covers, or
// one item of it (ADR 090).
import { digestOf } from '@/lib/core/hashes/digest';
import { type Finding, isHazard, isQuestion, type Question } from './finding';

/** What a user answers to a review. */
export interface Consent {
  /** Tokens, or bare codes. */
  accepted: string[];
  word?: string | undefined;
  /** Accepts all routine questions, as the typed word does. It does not replace that word. */
  routine?: boolean | undefined;
}

type Named = Pick<Question, 'rule' | 'host' | 'alias' | 'covers'>;

function nameOf({ rule, host, alias }: Named): string {
  const subject = [host, alias].flatMap((part) => (part ? encodeURIComponent(part) : [])).join('/');
  return subject ? `${rule}@${subject}` : rule;
}

/** Returns the token that accepts a question exactly as it stands. */
export const tokenOf = (item: Named): string =>
  item.covers ? itemToken(item, digestOf(item.covers)) : nameOf(item);

/** Returns the token that accepts one of the items that a question may cover. */
export const itemToken = (question: Named, item: string): string => `${nameOf(question)}:${item}`;

/** Returns a token for each item that these questions cover, so that they stay accepted while their lists shrink. */
export const tokensOf = (findings: Finding[]): string[] =>
  findings
    .filter(isQuestion)
    .flatMap((each) =>
      each.covers?.length ? each.covers.map((item) => itemToken(each, item)) : tokenOf(each),
    );

/** Returns a token's code, and its subject: the host, the node, both or neither. */
export function parseToken(token: string): { rule: string; subject: string[] } {
  const [name = ''] = token.split(':', 1);
  const [rule = '', subject] = name.split('@');
  return { rule, subject: subject?.split('/').map(decodeURIComponent) ?? [] };
}

/** Returns the stakes that these tokens accept for a code and subject. */
export function stakesIn(tokens: string[], item: Named): string[] {
  const prefix = itemToken(item, '');
  return tokens.flatMap((token) => (token.startsWith(prefix) ? token.slice(prefix.length) : []));
}

/** Returns whether these tokens accept all that a question covers. Runs and approvals ask only this. */
export function isAccepted(item: Named, tokens: string[]): boolean {
  const stakes = new Set(stakesIn(tokens, item));
  return (
    tokens.includes(tokenOf(item)) ||
    (stakes.size > 0 && (item.covers ?? []).every((each) => stakes.has(each)))
  );
}

/** A bare code accepts whatever is there at the time, except the permanent loss of rows. */
const isNamed = (item: Question, { accepted }: Consent): boolean =>
  isAccepted(item, accepted) || (item.deletes !== 'rows' && accepted.includes(item.rule));

/** Returns the tokens that were given for one of these questions when something else was at stake. */
export function outdatedTokens(findings: Finding[], consent: Consent): string[] {
  const present = new Set([
    ...findings.map(tokenOf),
    ...tokensOf(findings.filter((each) => isAccepted(each, consent.accepted))),
  ]);
  const open = findings.filter(isQuestion).filter((each) => !isNamed(each, consent));
  return consent.accepted.filter(
    (token) => !present.has(token) && open.some((each) => stakesIn([token], each).length > 0),
  );
}

/** Returns whether a question is accepted, apart from any word that it asks for. `word` is the review's. */
export function isCovered(item: Question, consent: Consent, word: string | undefined): boolean {
  if (isNamed(item, consent)) return true;
  if (!item.routine || (item.deletes && stakesIn(consent.accepted, item).length > 0)) return false;
  return Boolean(consent.routine) || (word !== undefined && consent.word === word);
}

/** Returns the word to type: the one that a question names, else the questions' subject, else the cluster's name. */
export function wordFor(findings: Finding[], name: string): string | undefined {
  const asking = findings.filter(isQuestion).filter(({ accept }) => accept === 'word');
  const named = asking.find(({ word }) => word && word !== name);
  const words = new Set(asking.map(({ word, alias, host }) => word ?? alias ?? host ?? name));
  return named?.word ?? (words.size > 1 ? name : [...words][0]);
}

/** Returns the questions that a consent leaves open. `name` is the cluster's. */
export function openQuestions(findings: Finding[], consent: Consent, name: string): Question[] {
  const word = wordFor(findings, name);
  return findings
    .filter(isQuestion)
    .filter((each) => !isCovered(each, consent, word) || (each.accept === 'word' && consent.word !== word));
}

/** Clients send no token for other routine questions, in case one becomes a hazard before the start. */
export const needsToken = (item: Finding): boolean =>
  isHazard(item) || (isQuestion(item) && Boolean(item.deletes));

const weightOf = ({ routine, accept }: Question): number => (routine ? 0 : 2) + (accept === 'word' ? 1 : 0);

/** Returns the questions that an approved review did not ask, or asked about less, or asked more lightly. */
export function unapproved(findings: Finding[], approved: Finding[]): Question[] {
  const seen = approved.filter(isQuestion);
  return findings
    .filter(isQuestion)
    .filter((each) => !isAccepted(each, tokensOf(seen.filter((one) => weightOf(one) >= weightOf(each)))));
}
