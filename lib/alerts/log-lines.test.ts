import { expect, test } from 'vitest';
import { longLog, MemoryLog } from '@/lib/testing/logs';
import { firstMatch } from './log-match';
import { linesSince } from './new-log-lines';

const line = (text: string) => `2024-01-05 00:00:00.123456 <INFO> :${text}\n`;

test('reads only new log lines, each once, even after the log file is replaced', async () => {
  const log = new MemoryLog(Buffer.from(line('before')));
  const first = await linesSince(log, undefined);
  expect(first.lines).toEqual([]);
  log.content = Buffer.concat([log.content, Buffer.from(`${line('one')}${line('two')}2024-01-05 half`)]);
  const second = await linesSince(log, first.end);
  expect(second.lines.map((text) => text.split(':').at(-1))).toEqual(['one', 'two']);
  expect((await linesSince(log, second.end)).lines).toEqual([]);
  log.content = Buffer.from(line('new'));
  const third = await linesSince(log, second.end);
  expect(third.lines.map((text) => text.split(':').at(-1))).toEqual(['new']);
});

test('matches text and regular expressions case-insensitively, and times out a runaway expression', () => {
  const lines = ['nothing', 'IO error: no space left on device'];
  expect(firstMatch({ text: 'No Space', isRegex: false }, lines)).toBe(1);
  expect(firstMatch({ text: 'N. space|Quota', isRegex: true }, lines)).toBe(1);
  expect(firstMatch({ text: 'no.space', isRegex: false }, lines)).toBe(-1);
  expect(() => firstMatch({ text: '^(a+)+$', isRegex: true }, [`${'a'.repeat(40)}!`])).toThrow(/timed out/);
  expect(() => firstMatch({ text: '(', isRegex: true }, lines)).toThrow(/regular expression/i);
});

test('reports the part of a log that it skips', async () => {
  const { gaps } = await linesSince(new MemoryLog(longLog(60_000)), 0);
  expect(gaps).toMatchObject([{ en: expect.stringContaining('not scanned') }]);
});
