import type { Text } from '@/lib/core/text';
import { editsOf } from './edits';
import type { DocumentDiff } from './types';

const MAX_EDITS = 100;
const MAX_CHARACTERS = 300;

const short = (text: string): string =>
  text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS)}…` : text;

/** Returns the parameters and nodes that diffs change, as the `change` of an audit entry. Viewers may read it all. */
export function auditedEdits(diffs: readonly DocumentDiff[]): { before: object; after: object } {
  const edits = editsOf(diffs);
  const before = new Map<string, string>();
  const after = new Map<string, string | Text>();
  for (const edit of edits.slice(0, MAX_EDITS)) {
    let name = short(edit.where ? `${edit.name} (${edit.where})` : edit.name);
    // Groups of files can change one parameter in different ways.
    while (before.has(name) || after.has(name)) name += ' ';
    if (edit.before !== undefined) before.set(name, short(edit.before));
    if (edit.after === undefined) continue;
    const value = short(edit.after);
    // The values differ only in what is masked or cut off.
    const isHidden = value === before.get(name);
    after.set(name, isHidden ? { en: `${value} (changed)`, zh: `${value}（已更改）` } : value);
  }
  return {
    before: { configuration: Object.fromEntries(before) },
    after: {
      configuration: Object.fromEntries(after),
      ...(edits.length > MAX_EDITS && { unlistedChanges: edits.length - MAX_EDITS }),
    },
  };
}
