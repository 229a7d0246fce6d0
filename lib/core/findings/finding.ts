import type { Remedy, Text } from '@/lib/core/text';
import type { CheckName } from './cannot-tell';

export type Severity = 'error' | 'warning' | 'info';

/** What a check reports. */
export interface Finding {
  /** Rule id, e.g. `V-TOP-03`, or `H-…` for host checks. */
  rule: string;
  severity: Severity;
  /** Path of the file the finding is about, where there is one. */
  file?: string;
  /** 1-based line. */
  line?: number;
  /** Address of the host the finding is about. */
  host?: string;
  /** Node alias the finding is about. */
  alias?: string;
  message: Text;
  /** Verbatim evidence: a line, a number, the owner of a port. */
  seen?: string;
  /** Why it matters. */
  why?: Text;
  remedy?: Remedy;
  /** Name of the one-click fix that Deck can apply itself. */
  fix?: string;
  /** How long the bytes or chunks that it counts take to copy, in ms. */
  takesMs?: number;
  /** The message says, with `WILL_NOT_START`, that a value keeps the node from starting. */
  stopsStart?: true;
  /** The parameters that it is about, besides the one on its line. */
  parameters?: string[];
  /** What identifies the problem where its message does not, as when it cites other lines or lists nodes. */
  matchKey?: string;
  /** It only says that this check cannot tell, so a waiver of the check answers it. */
  check?: CheckName;
}

/** A finding that a review asks the user to accept. `lib/core/findings/consent.ts` decides whether they have. */
export interface Question extends Finding {
  /** By acknowledging it, by also typing a confirmation word, or by confirming a fact that Deck cannot check. */
  accept: 'read' | 'word' | 'answer';
  /** The word to type, if it is not the name of the finding's node, host or cluster. */
  word?: string;
  /** It is an expected consequence of the request, and loses no data. Any other question is a hazard. */
  routine?: boolean;
  /** What is at stake, if that depends on the data: names, or a digest of what must not change at all. */
  covers?: string[];
  /** What it covers is deleted: `rows` that no verified restore point holds, or only `copies`. */
  deletes?: 'rows' | 'copies';
  /** The entry of docs/assumptions.md that it rests on. Only an administrator can confirm it. */
  assumption?: string;
}

export const isQuestion = <F extends Finding>(item: F): item is F & Question =>
  'accept' in item && item.accept !== undefined;

/** Routine questions share one confirmation. */
export const isRoutine = (item: Finding): item is Question & { routine: true } =>
  isQuestion(item) && Boolean(item.routine);

/** A hazard is accepted only by its own token or code. */
export const isHazard = (item: Finding): item is Question & { routine?: false } =>
  isQuestion(item) && !item.routine;

/** Returns a finding with a question. */
export const asked = (item: Finding, question: Partial<Question> & Pick<Question, 'accept'>): Question => ({
  ...item,
  ...question,
});

/** Returns a finding without its question. As an error, it then blocks. */
export function unasked(item: Finding): Finding {
  if (!isQuestion(item)) return item;
  const { accept, word, routine, covers, deletes, ...reported } = item;
  return reported;
}

/** Returns whether this finding blocks an operation and cannot be overridden. */
export const forbids = (item: Finding): boolean => item.severity === 'error' && !isQuestion(item);
