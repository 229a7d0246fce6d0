import type { DocumentKind } from './document';
import { type KeyedLine, keyedLines } from './keyed-lines';
import { hasComments, joinLines } from './lines';

const keyOf = ({ entry }: KeyedLine): string | undefined => entry?.key.replace(/^localSite$/i, 'localSite');

function withValue(line: KeyedLine, value: string): KeyedLine {
  if (!line.entry || line.entry.value === value) return line;
  return { ...line, text: line.text.slice(0, line.entry.start) + value + line.text.slice(line.entry.end) };
}

/**
 * Returns the entries of `content`, in its order, with the comments, blank lines and spacing of `layout`.
 * A comment stays above its entry, or above the next one if its entry is gone.
 */
export function withEntriesOf(kind: DocumentKind, layout: string, content: string): string {
  const { bom, lines } = keyedLines(kind, layout);
  const wanted = keyedLines(kind, content).lines.filter(({ entry }) => entry);
  const end = lines.find((line) => line.end !== '')?.end ?? '\n';
  const blocks = wanted.map((line): KeyedLine[] => [{ ...line, end }]);
  const free = new Map<string | undefined, number[]>();
  for (const [index, line] of wanted.entries())
    free.set(keyOf(line), [...(free.get(keyOf(line)) ?? []), index]);
  let above: KeyedLine[] = [];
  let last = -1;
  for (const line of lines) {
    if (!line.entry) above.push(line);
    const index = line.entry && free.get(keyOf(line))?.shift();
    if (index === undefined) continue;
    blocks[index] = [...above, withValue(line, wanted[index]?.entry?.value ?? '')];
    above = [];
    last = Math.max(last, index);
  }
  const all = blocks.toSpliced(last + 1, 0, above).flat();
  // A blank first line keeps the server from starting.
  const shown = all.slice(
    Math.max(
      0,
      all.findIndex(({ text }) => text.trim() !== ''),
    ),
  );
  const ended = shown.map((line, index) =>
    index < shown.length - 1 ? { ...line, end: line.end || end } : line,
  );
  return joinLines({ bom, lines: ended });
}

/** Returns `content` with the comments of the file that it replaces, if it has none of its own. */
export function keepingLayout(kind: DocumentKind, present: string, content: string): string {
  return hasComments(present) && !hasComments(content) ? withEntriesOf(kind, present, content) : content;
}
