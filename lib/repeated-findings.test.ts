import { expect, test } from 'vitest';
import type { Finding } from './finding';
import { splitRepeats } from './repeated-findings';

const forNodes = (rule: string, more: Partial<Finding> = {}): Finding[] =>
  ['a', 'b', 'c'].map((alias) => ({ rule, alias, severity: 'info', message: { en: '', zh: '' }, ...more }));
const names = (findings: Finding[]) => findings.map(({ rule, alias }) => `${rule} ${alias}`);

test('shows each note for its first node and folds it for the others', () => {
  const { shown, repeats } = splitRepeats([...forNodes('X'), ...forNodes('Y', { severity: 'warning' })]);
  expect(names(shown)).toEqual(['X a', 'Y a']);
  expect(names(repeats)).toEqual(['X b', 'X c', 'Y b', 'Y c']);
});

test.each<Partial<Finding>>([{ severity: 'error' }, { accept: 'read' }, { fix: 'start-agents' }])(
  'never folds findings with %j',
  (more) => {
    expect(names(splitRepeats(forNodes('X', more)).shown)).toEqual(['X a', 'X b', 'X c']);
  },
);
