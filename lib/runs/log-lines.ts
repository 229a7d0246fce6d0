import type { Text } from '@/lib/core/text';
import type { Redact } from './error-view';

const LINE_CHARS = 8 * 1024;
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal sequences are what is taken out.
const TERMINAL = /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007]*(?:\u0007|\u001b\\)|[@-Z\\-_])/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is taken out.
const CONTROL = /[\u0000-\u0008\u000b-\u001f\u007f]/g;

/**
 * Splits text into log lines of at most 8 KiB, masking secrets first. Removes terminal sequences and keeps only the
 * final state of progress bars. A `Text` yields both languages.
 */
export function logLines(text: string | Text, redact: Redact): { text: string; zh?: string }[] {
  if (typeof text === 'string') return linesOf(text, redact).map((line) => ({ text: line }));
  const en = linesOf(text.en, redact);
  const zh = linesOf(text.zh, redact);
  return en.map((line, at) => ({ text: line, ...(zh[at] !== line && { zh: zh[at] ?? '' }) }));
}

function linesOf(text: string, redact: Redact): string[] {
  const lines = redact(text.replace(TERMINAL, '')).split(/\r?\n/);
  if (lines.length > 1 && lines.at(-1) === '') lines.pop();
  return lines.map(cleanLine);
}

function cleanLine(line: string): string {
  const shown = line.replace(/\r+$/, '').split('\r').at(-1) ?? '';
  const plain = shown.replace(CONTROL, '');
  return plain.length > LINE_CHARS ? `${plain.slice(0, LINE_CHARS)} …(+${plain.length - LINE_CHARS})` : plain;
}
