import { BOM } from '@/lib/core/encoding/bom';

/** A config file line with its line ending. */
export interface SourceLine {
  /** 1-based. */
  number: number;
  text: string;
  end: '\n' | '\r\n' | '\r' | '';
}

export interface SourceText {
  bom: boolean;
  lines: SourceLine[];
}

/** Splits a text into lines with their endings, so that `joinLines` restores it byte for byte. */
export function splitLines(text: string): SourceText {
  const bom = text.startsWith(BOM);
  const lines: SourceLine[] = [];
  let start = bom ? 1 : 0;
  const add = (stop: number, end: SourceLine['end']): void => {
    lines.push({ number: lines.length + 1, text: text.slice(start, stop), end });
    start = stop + end.length;
  };
  for (const { 0: end, index } of text.matchAll(/\r\n?|\n/g)) add(index, end as SourceLine['end']);
  if (start < text.length) add(text.length, '');
  return { bom, lines };
}

/** Returns the text of lines made by `splitLines`. */
export function joinLines(source: SourceText): string {
  return (source.bom ? BOM : '') + source.lines.map((line) => line.text + line.end).join('');
}

/** Accepts `#`, and also `//`, which DolphinDB's examples use but its documentation does not allow (V-FIL-10). */
export function isComment(trimmed: string): boolean {
  return trimmed.startsWith('#') || trimmed.startsWith('//');
}

/** Restores the line endings of `before` in text from a text field, which knows only LF. */
export function withLineEndings(before: string, typed: string): string {
  const old = splitLines(before).lines;
  const { bom, lines } = splitLines(typed);
  const usual = old.find(({ end }) => end !== '')?.end ?? '\n';
  const changed = lines.findIndex(({ text }, index) => old[index]?.text !== text);
  const shift = old.length - lines.length;
  const endOf = (index: number): SourceLine['end'] =>
    old[changed === -1 || index < changed ? index : index + shift]?.end || usual;
  return joinLines({
    bom,
    lines: lines.map((line, index) => (line.end === '' ? line : { ...line, end: endOf(index) })),
  });
}

export function hasComments(text: string): boolean {
  return splitLines(text).lines.some((line) => isComment(line.text.trim()));
}
