import { Script } from 'node:vm';
import { expect, test, vi } from 'vitest';
import { matchingLines } from './log-match';

test('matches text and regular expressions case-insensitively, and times out a runaway expression', () => {
  const lines = ['nothing', 'IO error: no space left on device'];
  expect(matchingLines({ text: 'No Space', isRegex: false }, lines)).toEqual([lines[1]]);
  expect(matchingLines({ text: 'N. space|Quota', isRegex: true }, lines)).toEqual([lines[1]]);
  expect(matchingLines({ text: 'no.space', isRegex: false }, lines)).toEqual([]);
  expect(() => matchingLines({ text: '^(a+)+$', isRegex: true }, [`${'a'.repeat(40)}!`])).toThrow(
    /timed out/,
  );
  expect(() => matchingLines({ text: '(', isRegex: true }, lines)).toThrow(/regular expression/i);
});

test('one time-out on a busy machine does not count against an expression', () => {
  const run = vi.spyOn(Script.prototype, 'runInContext').mockImplementationOnce(() => {
    throw new Error('Script execution timed out after 100ms');
  });
  try {
    expect(matchingLines({ text: 'No space|quota', isRegex: true }, ['No space left'])).toEqual([
      'No space left',
    ]);
  } finally {
    run.mockRestore();
  }
});
