import { execSync } from 'node:child_process';
import { appendFileSync, readFileSync } from 'node:fs';
import iconv from 'iconv-lite';
import { expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { HostLogReader } from '@/lib/monitoring/logs/host-reader';
import { localHost } from '@/lib/testing/local-host';
import { longLog, MemoryLog } from '@/lib/testing/logs';
import { dirForTest } from '@/lib/testing/temp-dir';
import { matchingLines, type Wanted } from './log-match';
import type { Scan } from './log-scan';
import { type LogSources, type Position, scanNewLines } from './new-log-lines';

const line = (text: string, day = 1): string => `2024-01-0${day} 00:00:00.123456 <INFO> :${text}\n`;
const regex = (text: string): Wanted => ({ text, isRegex: true });
const noise = longLog(8000);
const refuse = () => Promise.reject(new AppError('SSH-TIMEOUT', { en: 'No answer.', zh: '无响应。' }));

/** A log whose first scan is over. */
async function watched(patterns: Wanted[], without?: 'host' | 'server') {
  const cwd = dirForTest('deck-log-');
  const path = `${cwd}/node.log`;
  const write = (...parts: (string | Buffer)[]) => {
    for (const part of parts) appendFileSync(path, part);
  };
  const named = new HostLogReader(localHost(), path);
  let position: Position = {};
  async function round() {
    const sources: LogSources = {
      server: without === 'server' ? { read: refuse } : new MemoryLog(readFileSync(path)),
      onHost: without === 'host' ? refuse : (work) => work({ named, renamed: async () => undefined }),
    };
    const matched = new Set<Wanted>();
    let fetched = 0;
    const scan: Scan = {
      gaps: [],
      wanted: () => patterns,
      async take(entries, only) {
        fetched += entries.length;
        return (only ? [only] : patterns).flatMap((each) => {
          const lines = each.isRegex
            ? entries.filter(RegExp.prototype.test, new RegExp(each.text, 'i'))
            : matchingLines(each, entries);
          if (lines.length > 0) matched.add(each);
          return lines;
        }).length;
      },
    };
    position = await scanNewLines(sources, position, scan);
    const found = patterns.filter((each) => matched.has(each)).map(({ text }) => text);
    return { found, fetched, gaps: scan.gaps };
  }
  write(line('old'));
  expect((await round()).found).toEqual([]);
  return { write, round, sh: (command: string) => execSync(command, { cwd }) };
}

test.each([undefined, 'host', 'server'] as const)(
  'finds each new line of a busy log once (without: %s)',
  async (without) => {
    const log = await watched(['old', '<ERROR>', 'no space', 'half done'].map(regex), without);
    log.write(noise, line('No space left'), longLog(60_000), line('half').trim());
    const { fetched, ...result } = await log.round();
    expect(result).toEqual({ found: ['<ERROR>', 'no space'], gaps: [] });
    expect(fetched < 200).toBe(without !== 'host');
    log.write(' done\n');
    expect((await log.round()).found).toEqual(['half done']);
    expect((await log.round()).found).toEqual([]);
  },
);

test.each([
  'mv node.log 2024010N000000_node.log',
  'mv node.log node.log.N; gzip node.log.N',
  'cp node.log node.log.N; : > node.log',
])('follows two rotations by “%s”, although the new log is longer than the old offset', async (rotate) => {
  const log = await watched(['old', 'first', 'second', 'third'].map(regex));
  log.write(noise, line('first').trim());
  log.sh(rotate.replaceAll('N', '2'));
  log.write(line('second', 2), noise);
  log.sh(rotate.replaceAll('N', '1'));
  log.write(line('third', 3), line('more', 3));
  expect(await log.round()).toMatchObject({ found: ['first', 'second', 'third'], gaps: [] });
  expect((await log.round()).found).toEqual([]);
});

test('reads a replaced log from its start without the host, and says what may be missing', async () => {
  const log = await watched([regex('new')], 'host');
  log.sh('rm node.log');
  log.write(line('new file', 2));
  expect(await log.round()).toMatchObject({
    found: ['new'],
    gaps: [{ en: expect.stringContaining('rotated') }],
  });
});

test('a pattern means the same on the host as in Deck', async () => {
  const matching = [
    ...String.raw`\bOOM\b took\s\d{5,}\sms <INFO>\s:(?!line) (?<=took\s)\d+ (?<a>ab)\k<a> (ab)\1 failed[\s\S]+frame failed\n\s+at 磁盘.满 内存不足 ÉCHEC \u78c1盘 ^2024.*ms$ colou?r x{,2} (nope|)abab [a-c]{4} [^\d\s]{2}已 \[raft\] \\x?d a{0}b+?a 😀+ []x|abab`
      .split(' ')
      .map(regex),
    ...["-e '$(echo x)' `y` %s", '[Raft] a.b*', '内存', 'échec'].map((text) => ({ text, isRegex: false })),
  ];
  const others = [String.raw`\bloom`, 'failed.*frame', '^took', 'line (?!\\d)'].map(regex);
  for (const pattern of [...matching, ...others]) {
    const log = await watched([pattern]);
    const texts = [
      'bloom OOM',
      'took 123456 ms\r',
      'abab color x{,2} \\d 😀',
      'failed\n  at frame',
      '磁盘已满 Échec',
      "-e '$(echo x)' `y` %s [Raft] a.b*",
    ];
    log.write(noise, ...texts.map((text) => line(text)), iconv.encode(line('内存不足'), 'gbk'));
    expect(await log.round()).toMatchObject({
      found: matching.includes(pattern) ? [pattern.text] : [],
      gaps: [],
    });
  }
}, 60_000);

test('reports the part of a huge backlog that it skips without the host', async () => {
  const size = 100 * 1024 * 1024;
  const read = async (from: number) => ({ from, bytes: new Uint8Array(), size, file: '' });
  const scan: Scan = { gaps: [], wanted: () => [], take: async () => 0 };
  await scanNewLines({ server: { read }, onHost: refuse }, { end: 0 }, scan);
  expect(scan.gaps).toMatchObject([{ en: expect.stringContaining('not scanned') }]);
});
