import type { DocumentKind } from './document';
import { isComment, type SourceLine, splitLines } from './lines';
import { fieldsOf, separatorOf } from './nodes-file';

/** A line with the position of its value, so that the value alone can be replaced. */
export interface KeyedLine extends SourceLine {
  /** Absent for comments, blank lines and malformed lines. */
  entry?: { key: string; value: string; start: number; end: number };
}

/** Returns a config file's lines. An entry's key is the whole left side, or the first field of a cluster.nodes row. */
export function keyedLines(kind: DocumentKind, text: string): { bom: boolean; lines: KeyedLine[] } {
  const { bom, lines } = splitLines(text);
  return { bom, lines: lines.map((line) => ({ ...line, ...entryOf(line.text, kind === 'cluster.nodes') })) };
}

function entryOf(text: string, isRow: boolean): Pick<KeyedLine, 'entry'> {
  const at = isRow ? separatorIn(text) : text.indexOf('=');
  const trimmed = text.trim();
  if (at === -1 || isComment(trimmed)) return {};
  const rest = text.slice(at + 1);
  const value = rest.trim();
  const start = at + 1 + (value === '' ? 0 : rest.indexOf(value));
  const end = start + value.length;
  if (!isRow) return { entry: { key: text.slice(0, at).trim(), value, start, end } };
  const [key, ...columns] = fieldsOf(text);
  return key === undefined ? {} : { entry: { key, value: columns.join(','), start, end } };
}

function separatorIn(text: string): number {
  const indent = text.length - text.trimStart().length;
  const at = text.slice(indent).search(separatorOf(text));
  return at === -1 ? -1 : indent + at;
}
