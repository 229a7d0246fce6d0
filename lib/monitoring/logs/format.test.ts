import { describe, expect, test } from 'vitest';
import { entriesOf, linesOf } from './entries';
import { jobHead, lineHead, messageOf, microsOf, readMoment, stampOf } from './format';
import { visible } from './visible';

describe('a log line', () => {
  test.each([
    ['2024-01-05 09:30:00.123456 <ERROR> :Failed', '2024-01-05 09:30:00.123456', 'ERROR', 'Failed'],
    ['2024-01-05 09:30:00.123456 <INFO> : msg', '2024-01-05 09:30:00.123456', 'INFO', ' msg'],
    [
      '2025-01-05 09:30:00.123456000,7f3a <ERROR> :Failed',
      '2025-01-05 09:30:00.123456000',
      'ERROR',
      'Failed',
    ],
    ['2024-01-05 09:30:00.1 <WARNING>:', '2024-01-05 09:30:00.1', 'WARNING', ''],
    ['2024-01-05 09:30:00.123 plain text', '2024-01-05 09:30:00.123', undefined, 'plain text'],
    ['2024-01-05 09:30:00.123456 <Raft> Group', '2024-01-05 09:30:00.123456', undefined, '<Raft> Group'],
  ])('%s', (line, stamp, level, message) => {
    expect(lineHead(line)).toMatchObject({ stamp, ...(level && { level }) });
    expect(lineHead(line)?.level).toBe(level);
    expect(messageOf(line)).toBe(message);
  });

  test('a line that does not start with a timestamp has no header', () => {
    for (const line of ['', 'at foo', '  2024-01-05 09:30:00', '12:00:00 x', '2024-1-5 09:30:00'])
      expect(lineHead(line)).toBeUndefined();
  });

  test('a job log line uses the job’s start time as its timestamp', () => {
    expect(
      jobHead('datanode1,admin,1,ab-c,r,,unknown,2024.01.05T09:30:00.123,2024.01.05T09:31:00,x,'),
    ).toEqual({ stamp: '2024-01-05 09:30:00.123' });
  });

  test('converts timestamps to microseconds, and instants to timestamps on a node’s clock', () => {
    expect(microsOf('2024-01-05 09:30:00.000123', 480) - microsOf('2024-01-05 01:30:00.0')).toBe(123);
    const at = Date.UTC(2024, 0, 5, 1, 30);
    expect(stampOf(at, { zoneMinutes: 480, aheadMs: 2500 })).toBe('2024-01-05 09:30:02.500');
  });

  test('parses a time as either the node’s local time or an absolute instant', () => {
    expect(readMoment('2024-01-05T09:30')).toEqual({ wall: '2024-01-05 09:30' });
    expect(readMoment('2024-01-05 09:30:00.5')).toEqual({ wall: '2024-01-05 09:30:00.5' });
    expect(readMoment('2024-01-05T09:30:00+08:00')).toEqual({ instant: Date.UTC(2024, 0, 5, 1, 30) });
    expect(readMoment('1704418200000')).toEqual({ instant: 1704418200000 });
    for (const text of ['', 'yesterday', '09:30', '$(reboot)']) expect(readMoment(text)).toBeUndefined();
  });
});

describe('decoding log bytes', () => {
  test('decodes GBK, and NUL bytes left by copytruncate do not hide the next entry', () => {
    const bytes = [
      Buffer.alloc(9),
      Buffer.from('2024-01-05 09:30:00.1 <INFO> :'),
      Buffer.from('c8cecef1', 'hex'),
    ];
    expect(entriesOf(linesOf(Buffer.concat(bytes), 0))).toMatchObject([
      { at: 9, level: 'INFO', text: expect.stringMatching(/:任务$/) },
    ]);
  });

  test('escapes control and text-direction characters', () => {
    expect(visible('a\x1b[31m\u202eb\tc\nd')).toBe('a\\x1B[31m\\u202eb\tc\nd');
  });

  test('records each line’s byte offsets with LF, CRLF or no final newline', () => {
    const lines = linesOf(Buffer.from('one\r\n\ntwo\nthr'), 100);
    expect(lines.map(({ at, end, whole }) => [at, end, whole])).toEqual([
      [100, 105, true],
      [105, 106, true],
      [106, 110, true],
      [110, 113, false],
    ]);
  });

  test('lines without a timestamp join the previous entry, except in a job log or before the first timestamp', () => {
    const text = 'x\ny\n2024-01-05 09:30:00.1 <ERROR> :a\n  at b\n  at c\n2024-01-05 09:30:01.1 <INFO> :d\n';
    const entries = entriesOf(linesOf(Buffer.from(text), 0));
    expect(entries.map(({ text: shown }) => shown)).toEqual([
      'x',
      'y',
      '2024-01-05 09:30:00.1 <ERROR> :a\n  at b\n  at c',
      '2024-01-05 09:30:01.1 <INFO> :d',
    ]);
    expect(entries.at(-1)?.end).toBe(text.length);
    expect(entriesOf(linesOf(Buffer.from('a,1\nb,2\n'), 0), 'job')).toHaveLength(2);
  });

  test('truncates a very long line and reports how much was omitted', () => {
    const [entry] = entriesOf(
      linesOf(Buffer.from(`2024-01-05 09:30:00.1 <INFO> :${'x'.repeat(200_000)}\n`), 0),
    );
    expect(entry?.text.length).toBe(64 * 1024);
    expect((entry?.omitted ?? 0) + (entry?.text.length ?? 0)).toBe(200_030);
  });
});
