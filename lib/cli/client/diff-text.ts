import type { DiffLine } from '@/lib/runs/view';

const marks = { same: ' ', add: '+', remove: '-' };

/** Returns lines in the style of a unified diff. */
export const diffText = (lines: DiffLine[]): string =>
  lines.map(({ op, text }) => (op === 'skip' ? '@@' : marks[op] + text)).join('\n');
