import type { LintContext } from '@/lib/cluster/records/lint-draft';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/findings/finding';
import { distinctFindings } from '@/lib/core/findings/merge-findings';
import { lintCluster, REPEATS } from '@/lib/core/lint/lint';
import { unknownNameAsAdvice } from '@/lib/core/lint/unknown-name';
import { joinTexts } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { treeOf } from './documents';

const unnumbered = ({ rule, severity, file, alias, host, message, matchKey = message.en }: Finding): string =>
  [rule, severity, file, alias, host, matchKey].join('\n');

/** Returns the findings for config files, with each file's key as `file`. The copies of cluster.cfg and cluster.nodes count once. */
export function findingsOf(
  spec: ClusterSpec,
  documents: readonly ConfigDocument[],
  context: Partial<LintContext>,
): Finding[] {
  const { files, keys } = treeOf(spec, documents);
  const encodingOf = new Map(documents.map(({ key, encoding }) => [key, encoding ?? 'utf-8']));
  const found = lintCluster({
    ...context,
    files,
    spec,
    encodings: Object.fromEntries([...keys].map(([path, key]) => [path, encodingOf.get(key) ?? 'utf-8'])),
    now: new Date(),
  });
  const byKey = found.map((finding) => {
    const key = finding.file === undefined ? undefined : keys.get(finding.file);
    return unknownNameAsAdvice(key === undefined ? finding : { ...finding, file: key });
  });
  return distinctFindings(byKey);
}

/** Returns the errors that are new, ignoring changes of line number. */
export function newErrors(before: readonly Finding[], after: readonly Finding[]): Finding[] {
  const known = new Set(before.map(unnumbered));
  // Only the first repeats of an error are listed. Removing one line lists another, which is not a new error.
  const counted = before.filter(({ matchKey }) => matchKey === REPEATS);
  const wasCounted = (one: Finding): boolean =>
    counted.some(({ rule, file }) => rule === one.rule && file === one.file) &&
    unseenErrors(before, [one]).length === 0;
  return after.filter((one) => one.severity === 'error' && !known.has(unnumbered(one)) && !wasCounted(one));
}

/** Like `newErrors`, where the nodes or files differ too. A new node takes over its peers' values, with their faults. */
export function unseenErrors(before: readonly Finding[], after: readonly Finding[]): Finding[] {
  const keysOf = ({ rule, message, matchKey = message.en }: Finding): string[] =>
    [message.en, matchKey].map((what) => `${rule}\n${what}`);
  const isError = ({ severity }: Finding): boolean => severity === 'error';
  const known = new Set(before.filter(isError).flatMap(keysOf));
  return after.filter((finding) => isError(finding) && !keysOf(finding).some((key) => known.has(key)));
}

/** Returns the positions in `after` of the findings that `before` has too, ignoring changes of line number. */
export function existingAt(before: readonly Finding[], after: readonly Finding[]): number[] {
  const known = new Set(before.map(unnumbered));
  return after.flatMap((finding, at) => (known.has(unnumbered(finding)) ? [at] : []));
}

/** Softens the claim that a value keeps a node from starting, if the files that the cluster runs with have it too. */
export function withoutStartClaims(findings: Finding[], inForce: () => Finding[]): Finding[] {
  const claims = findings.filter(({ stopsStart }) => stopsStart);
  if (claims.length === 0) return findings;
  const untried = newErrors(inForce(), claims);
  return findings.map((each) => {
    if (!claims.includes(each) || untried.includes(each)) return each;
    const message = joinTexts(each.message, {
      en: 'However, the cluster has been running with this file.',
      zh: '但集群一直使用该文件运行。',
    });
    return { ...each, severity: 'warning', message };
  });
}
