import type { LintContext } from '@/lib/cluster/records/lint-draft';
import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { existingAt, findingsOf, newErrors } from '@/lib/cluster/revisions/findings';
import type { ConfigDocument } from '@/lib/core/config/document';
import { setEntry } from '@/lib/core/config/edit';
import { asked, type Finding } from '@/lib/core/findings/finding';
import type { ClusterSpec } from '@/lib/core/topology/spec';

/** Returns the errors and memory warnings that saving a value for these nodes would introduce. */
export function onlineErrors(
  spec: ClusterSpec,
  documents: readonly ConfigDocument[],
  context: LintContext,
  { aliases, name, value }: { aliases: string[]; name: string; value: string },
): Finding[] {
  const nodes = spec.nodes.filter(({ alias }) => aliases.includes(alias));
  const after = documents.map((document) => {
    const { key, kind } = document;
    const text = nodes
      .filter((node) => configKeyOf(node) === key)
      .reduce(
        (now, { alias }) => setEntry(kind, now, kind === 'cluster.cfg' ? `${alias}.${name}` : name, value),
        document.text,
      );
    return { ...document, text };
  });
  const known = findingsOf(spec, documents, context);
  const found = findingsOf(spec, after, context);
  const existing = existingAt(known, found);
  const warnings = found
    .filter(
      ({ severity, rule }, at) => severity === 'warning' && rule === 'V-RES-03' && !existing.includes(at),
    )
    .map(({ file: _file, line: _line, ...each }): Finding => each);
  const before = known.filter(({ severity }) => severity === 'error');
  // No file changes, so there is no line to point at.
  const errors = newErrors(before, found).map(
    ({ file: _file, line: _line, ...error }): Finding =>
      // The value may be a first step towards correcting an error that the cluster already has.
      before.some(({ rule, host }) => rule === error.rule && host === error.host)
        ? asked(error, { accept: 'read' })
        : error,
  );
  return [...errors, ...warnings];
}
