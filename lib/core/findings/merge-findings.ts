// Findings are grouped by their data, never by their words, and one is left out only if it is an exact copy.

import { groupBy } from '@/lib/core/group-by';
import { type Finding, isQuestion } from './finding';

/** A row for display. It is never the subject of a consent, because it has only the first finding's token. */
export type MergedFinding<F extends Finding = Finding> = F & {
  /** The findings of the same cause on other nodes, hosts or files. */
  similar?: F[];
};

export const subjectOf = ({ alias, host, file }: Finding): string | undefined => alias ?? host ?? file;

/** Leaves out exact copies, as when several steps check the same thing. */
export const distinctFindings = <F extends Finding>(findings: readonly F[]): F[] => [
  ...new Map(findings.map((each) => [JSON.stringify(each), each])).values(),
];

/** Returns the findings of which `before` has no exact copy. */
export function addedFindings(before: readonly Finding[], after: readonly Finding[]): Finding[] {
  const known = new Set(before.map((each) => JSON.stringify(each)));
  return after.filter((each) => !known.has(JSON.stringify(each)));
}

function causeOf(item: Finding): unknown {
  const { rule, severity, fix, parameters, alias, host, file, line } = item;
  // A fact that only the user can confirm is confirmed on its own.
  if (isQuestion(item) && item.accept === 'answer') return item;
  const asked = isQuestion(item) && [item.accept, Boolean(item.routine), item.check, item.assumption];
  const place = alias || host ? [] : [file?.replace(/.*\/|:.*/g, ''), line];
  return JSON.stringify([rule, severity, fix, parameters, asked, place]);
}

/** Groups the findings that have one code and the same way out. */
export const byCause = <F extends Finding>(findings: readonly F[]): [F, ...F[]][] => [
  ...groupBy(distinctFindings(findings), causeOf).values(),
];

function evidenceOf(findings: Finding[]): string | undefined {
  if (findings.every(({ seen }) => seen === findings[0]?.seen)) return findings[0]?.seen;
  return findings.flatMap((each) => (each.seen ? `${subjectOf(each)}: ${each.seen}` : [])).join('\n');
}

/** The user must read what a question deletes, or lists below its first line. */
const canFold = (item: Finding): boolean =>
  Boolean(subjectOf(item)) && !(isQuestion(item) && (item.deletes || item.message.en.includes('\n')));

function rowsOf<F extends Finding>(cause: F[]): MergedFinding<F>[] {
  const foldable = cause.filter(canFold);
  // What one subject reports twice are different problems, so the first subject shows all of them.
  const last = foldable.findLast((each) => subjectOf(each) === subjectOf(foldable[0] ?? each));
  const similar = foldable.filter((each) => last && subjectOf(each) !== subjectOf(last));
  if (!last || similar.length === 0) return cause;
  const seen = evidenceOf([last, ...similar]);
  return cause
    .filter((each) => !similar.includes(each))
    .map((each) => (each === last ? { ...each, ...(seen && { seen }), similar } : each));
}

/** Folds each cause under its first subject, with the evidence of all.  */
export const mergeFindings = <F extends Finding>(findings: readonly F[]): MergedFinding<F>[] =>
  byCause(findings).flatMap(rowsOf);
