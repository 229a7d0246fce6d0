import type { Finding } from './finding';

/** Separates findings that repeat an earlier one for another node. Findings that block or need a response are always shown. */
export function splitRepeats(findings: Finding[]): { shown: Finding[]; repeats: Finding[] } {
  const mayFold = ({ alias, severity, accept, fix }: Finding) =>
    alias !== undefined && severity !== 'error' && !accept && !fix;
  const kindOf = ({ rule, severity }: Finding) => `${rule} ${severity}`;
  const foldable = findings.filter(mayFold);
  const repeats = foldable.filter(
    (each) => foldable.find((first) => kindOf(first) === kindOf(each))?.alias !== each.alias,
  );
  return { shown: findings.filter((each) => !repeats.includes(each)), repeats };
}
