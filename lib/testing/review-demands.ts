import { type Finding, forbids } from '@/lib/core/findings/finding';

/** Returns the findings that hold up a start, each as its rule followed by `blocks` or the confirmation that it needs. */
export const demandsOf = (findings: Finding[]): string[] =>
  findings.flatMap((each) => (forbids(each) || each.accept ? `${each.rule} ${each.accept ?? 'blocks'}` : []));
