import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import iconv from 'iconv-lite';
import { afterEach, expect, test, vi } from 'vitest';
import { dirForFile } from '@/lib/testing/temp-dir';
import { explainFiles } from './explain';

const dir = dirForFile('deck-explain');
const at = '2025-03-04 10:11:12.345678';
const LOG = `${at} <INFO> :加载行情\n${at} <ERROR> :Queue is full.RefId: S00010\nnohup: 无法运行命令 '../dolphindb': 权限不够\n`;

function write(name: string, content: string | Buffer) {
  writeFileSync(path.join(dir, name), content);
  return path.join(dir, name);
}

afterEach(() => vi.restoreAllMocks());

async function explain(...files: string[]) {
  const [out, err] = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  const code = await explainFiles(files, { json: true, locale: 'en', out: undefined });
  const text = (spy: typeof out) => spy!.mock.calls.map(([chunk]) => chunk).join('');
  return { code, rows: text(out) ? JSON.parse(text(out)) : undefined, err: text(err) };
}

test.each<[string, string | Buffer]>([
  ['UTF-8', LOG],
  ['a byte order mark and CRLF', `\ufeff${LOG.replaceAll('\n', '\r\n')}`],
  ['CR', LOG.replaceAll('\n', '\r')],
  ['GBK', iconv.encode(LOG, 'gbk')],
  ['UTF-16', iconv.encode(LOG, 'utf-16le', { addBOM: true })],
  ['gzipped GBK', gzipSync(iconv.encode(LOG, 'gbk'))],
  ['leading NUL bytes', Buffer.concat([Buffer.alloc(3_000_001), Buffer.from(LOG)])],
  ['a very long line', LOG.replace('加载行情', 'x'.repeat(3_000_000))],
  ['a damaged beginning', `${'\x01\x02'.repeat(50)}${LOG}`],
])('a log with %s gives the same result', async (_, content) => {
  expect(await explain(write('any.log', content))).toMatchObject({
    code: 1,
    err: '',
    rows: [
      { code: 'LOG-S00010', refId: 'S00010', line: 2, severity: 'error' },
      { code: 'START-NOT-EXECUTABLE', line: 3, seen: expect.stringContaining('权限不够') },
    ],
  });
});

test.each(['utf8', 'gbk', 'utf16'])(
  'unknown errors in %s are grouped and masked, beside the same JSON',
  async (encoding) => {
    const lines = ['Version Conflict', ...[1, 2].map((n) => `行情 ${n} failed: password=Hunter22`)];
    const log = lines.map((line) => `${at} <ERROR> :${line}\n`).join('');
    const { err, ...rest } = await explain(write('unknown.log', iconv.encode(log, encoding)));
    expect(rest).toEqual({ code: 0, rows: [] });
    expect(err).toMatch(/does not recognise: 3\..*\n +2× .*:3 +行情 2 failed.*\n +1× .*Version Conflict\n$/);
    expect(err).not.toContain('Hunter22');
  },
);

test.each([
  'No available replica for the chunk FileBlock[/market/domain, 1f0c]',
  'Cannot find any replica information about this partition FileBlock[/market/domain, 1f0c] on the controller',
  "Can't drop partition Tablet[/market/20250303/2, 1f0c] because no replica is available.",
])('names the missing replica, with advice for running nodes too: %s', async (line) => {
  expect((await explain(write('replica.log', `${at} <ERROR> :${line}`))).rows).toMatchObject([
    { code: 'LOG-REPLICAS-MISSING', remedy: expect.stringContaining('versions') },
  ]);
});

const noise = createHash('shake256', { outputLength: 4000 }).update('x').digest();

test.each<[string, () => string]>([
  ['no such file', () => path.join(dir, 'absent.log')],
  ['is a directory', () => dir],
  ['incomplete', () => write('cut.log.gz', gzipSync(LOG).subarray(0, 30))],
  ['damaged', () => write('bad.log.gz', Buffer.concat([Buffer.from([0x1f, 0x8b]), noise]))],
  ['UTF-16 without a byte order mark', () => write('wide.log', iconv.encode(LOG, 'utf-16le'))],
  ['not a text file', () => write('core.1', noise)],
])('unreadable input exits with 2 and names the file: %s', async (reason, make) => {
  const file = make();
  const { code, rows, err } = await explain(file);
  expect({ code, rows }).toEqual({ code: 2, rows: undefined });
  expect(err).toContain(`${file}: `);
  expect(err).toContain(reason);
});

test('still reports results for the other files when one is unreadable', async () => {
  expect(await explain(dir, write('good.log', LOG))).toMatchObject({ code: 2, rows: { length: 2 } });
});

test('a harmless error code is explained, and the exit code stays 0', async () => {
  const file = write('routine.log', `${at} <WARNING> :The transaction 9 has expired. RefId: S01070\n`);
  expect(await explain(file)).toMatchObject({ code: 0, rows: [{ refId: 'S01070', severity: 'info' }] });
});
