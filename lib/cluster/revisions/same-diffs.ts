import { groupBy } from '@/lib/core/group-by';
import type { DocumentDiff } from './types';

export interface SharedDiff extends Omit<DocumentDiff, 'key'> {
  keys: string[];
}

/** Merges the files that get the same change. Unchanged lines are kept only if they are the same too. */
export function mergeSameDiffs(diffs: DocumentDiff[]): SharedDiff[] {
  const changed = ({ lines }: DocumentDiff): SharedDiff['lines'] =>
    lines.filter(({ op }) => op === 'add' || op === 'remove');
  const textOf = (lines: SharedDiff['lines']): string =>
    JSON.stringify(lines.map(({ op, text }) => [op, text]));
  return [...groupBy(diffs, (diff) => textOf(changed(diff))).values()].flatMap((same) => {
    const [first] = same;
    if (!first) return [];
    const isAlike = same.every(({ lines }) => textOf(lines) === textOf(first.lines));
    return {
      keys: same.map(({ key }) => key),
      places: same.flatMap(({ places }) => places),
      lines: isAlike ? first.lines : changed(first),
    };
  });
}
