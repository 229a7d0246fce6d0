import { removeEntry, setEntry } from '@/lib/core/config/edit';
import { keyOf, type NodeRow, nodeRows } from './node-rows';

/** A line of cluster.cfg in the form, compared with the saved file. */
export interface EditedRow extends NodeRow {
  /** Stays the same while the line is edited, renamed or removed. */
  id: string;
  /** Absent for a new line. */
  saved: NodeRow | undefined;
  removed: boolean;
}

function withIds(rows: NodeRow[], firstKey: (key: string) => string): (NodeRow & { id: string })[] {
  const counts = new Map<string, number>();
  return rows.map((row) => {
    const key = firstKey(row.key);
    const repeat = counts.get(key) ?? 0;
    counts.set(key, repeat + 1);
    return { ...row, id: repeat === 0 ? key : `${key}=${repeat}` };
  });
}

/** Returns the edited lines, with removed ones in their old places. `renamed` maps new keys to their rows' ids. */
export function editedRows(
  base: string,
  text: string,
  aliases: readonly string[],
  renamed: ReadonlyMap<string, string>,
): EditedRow[] {
  const now = nodeRows(text, aliases);
  const keys = new Set(now.map(({ key }) => key));
  const saved = new Map(withIds(nodeRows(base, []), (key) => key).map((row) => [row.id, row]));
  const rows = withIds(now, (key) => {
    const first = renamed.get(key) ?? key;
    return keys.has(first) ? key : first;
  }).map((row): EditedRow => ({ ...row, saved: saved.get(row.id), removed: false }));
  let at = -1;
  for (const row of saved.values()) {
    const found = rows.findIndex(({ id }) => id === row.id);
    if (found !== -1) at = found;
    else if (!keys.has(row.key)) rows.splice(++at, 0, { ...row, saved: row, removed: true });
    else {
      // A repeat is gone. The line that is left compares with the last one, which was in effect.
      const left = rows.findLast(({ key }) => key === row.key);
      if (left) left.saved = row;
    }
  }
  return rows;
}

/** Returns the nodes that take their value from this line. */
export const governedBy = ({ matches, shadowed }: NodeRow): string[] =>
  matches.filter((alias) => !shadowed.some((each) => each.alias === alias));

/** Sets a line's value for the chosen nodes only. If others share the line, it returns to its saved value. */
export function withValueFor(text: string, row: EditedRow, chosen: readonly string[], value: string): string {
  const kind = 'cluster.cfg';
  const { key, line, name, saved } = row;
  if (governedBy(row).every((alias) => chosen.includes(alias))) return setEntry(kind, text, key, value, line);
  return chosen.reduce(
    (left, alias) => setEntry(kind, left, keyOf(alias, name), value),
    saved?.name === name ? setEntry(kind, text, key, saved.value, line) : removeEntry(kind, text, key, line),
  );
}
