import { visibleLines } from '@/lib/core/show';

/** Returns text that cannot control a terminal. Newlines and tabs stay. */
export const printable = visibleLines;

const unitEscape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Escapes control and direction characters as JSON and YAML do in double quotes, so the values stay the same. */
export const escapeControls = (text: string): string =>
  text.replace(/(?![\n\t])[\p{Cc}\p{Cf}\u2028\u2029]/gu, (found) => found.split('').map(unitEscape).join(''));

/** Returns JSON with a final newline. `JSON.stringify` alone would let DEL and the C1 controls through. */
export const printableJson = (value: unknown, indent = 2): string =>
  `${escapeControls(JSON.stringify(value, null, indent))}\n`;
