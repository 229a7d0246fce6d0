import { auditedEdits } from '@/lib/cluster/revisions/audited-edits';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { CreateRunInput } from '@/lib/runs/create';

/** These are shown elsewhere: as the entry's object, as differences, and as the note. */
const SHOWN_APART = ['clusterId', 'documents', 'note'];
const MAX_CHARACTERS = 2000;

/** Returns the parameters that an operation's input sets, without secrets. */
export const maskedParameters = (input: unknown): [name: string, value: unknown][] =>
  Object.entries(hideSecrets(input as Record<string, unknown>)).filter(
    ([name, value]) => !SHOWN_APART.includes(name) && (value ?? '') !== '',
  );

function bounded(value: unknown): unknown {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS)}…` : value;
}

/** Returns what the audit log says about a start. `shown` is what the operation's review shows. */
export function auditedStart(input: unknown, shown?: unknown): CreateRunInput['asked'] {
  const parameters = maskedParameters(input).map(([name, value]) => [name, bounded(value)]);
  // Operations that show file differences all use this name.
  const { diffs = [] } = (shown ?? {}) as { diffs?: DocumentDiff[] };
  return {
    details: parameters.length > 0 ? { parameters: Object.fromEntries(parameters) } : {},
    change: auditedEdits(diffs),
  };
}
