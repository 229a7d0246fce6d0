import { Script } from 'node:vm';
import { expect, test, vi } from 'vitest';
import { firstMatch } from './log-match';

test('matches text and regular expressions case-insensitively, and times out a runaway expression', () => {
  const lines = ['nothing', 'IO error: no space left on device'];
  expect(firstMatch({ text: 'No Space', isRegex: false }, lines)).toBe(1);
  expect(firstMatch({ text: 'N. space|Quota', isRegex: true }, lines)).toBe(1);
  expect(firstMatch({ text: 'no.space', isRegex: false }, lines)).toBe(-1);
  expect(() => firstMatch({ text: '^(a+)+$', isRegex: true }, [`${'a'.repeat(40)}!`])).toThrow(/timed out/);
  expect(() => firstMatch({ text: '(', isRegex: true }, lines)).toThrow(/regular expression/i);
});

test('one time-out on a busy machine does not count against an expression', () => {
  const run = vi.spyOn(Script.prototype, 'runInContext').mockImplementationOnce(() => {
    throw new Error('Script execution timed out after 100ms');
  });
  try {
    expect(firstMatch({ text: 'No space|quota', isRegex: true }, ['No space left'])).toBe(0);
  } finally {
    run.mockRestore();
  }
});
