import { gzipSync } from 'node:zlib';
import iconv from 'iconv-lite';
import { describe, expect, it } from 'vitest';
import { decodeConfig, decodeLine, decodeText } from './decode';
import { decodeLines } from './decode-stream';
import { encodeLike } from './encode';

const TEXT = '# 行情库，勿改 𠀀\r\nvolumes=/data/目录\nmaxMemSize=8\r\n';
const gbk = (text: string) => iconv.encode(text, 'gb18030');
const FORMS = [
  ['utf-8', false],
  ['utf-8', true],
  ['gb18030', false],
  ['utf-16le', true],
  ['utf-16be', true],
] as const;

async function linesOf(bytes: Buffer, size: number, maxLineBytes?: number) {
  async function* chunks() {
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
  }
  const all = [];
  for await (const batch of decodeLines(chunks(), maxLineBytes)) all.push(...batch);
  return all;
}

describe.each(FORMS)('%s, byte order mark: %s', (encoding, bom) => {
  const encode = (text: string) => iconv.encode(text, encoding, { addBOM: bom });

  it('decodes to the same text', () => {
    expect(decodeText(encode(TEXT), 'file')).toEqual({ text: TEXT, encoding, undecodable: false });
  });

  it('keeps its encoding through an edit, unless that is UTF-16', () => {
    const edit = (text: string) => text.replace('=8', '=16 # 新增');
    const written = encodeLike(encode(TEXT), edit(decodeConfig(encode(TEXT), 'file').text), 'file');
    expect(written).toEqual(encoding.startsWith('utf-16') ? Buffer.from(edit(TEXT)) : encode(edit(TEXT)));
  });

  it('streams the same lines, plain or gzipped, however it is chunked', async () => {
    const expected = TEXT.repeat(200).trimEnd().split(/\r?\n/);
    for (const bytes of [encode(TEXT.repeat(200)), gzipSync(encode(TEXT.repeat(200)))])
      for (const size of [7, 65_536]) expect(await linesOf(bytes, size)).toEqual(expected);
  });
});

it.each(['utf-16le', 'utf-16be'])('rejects %s without a byte order mark, and says so', async (encoding) => {
  const bytes = iconv.encode(TEXT, encoding);
  const error = /FILE-ENCODING: .*UTF-16 without a byte order mark\. Save it as UTF-8/;
  expect(() => decodeText(bytes, 'file')).toThrow(error);
  expect(() => encodeLike(bytes, TEXT, 'file')).toThrow(error);
  for (const log of [bytes, gzipSync(bytes)]) await expect(linesOf(log, 7)).rejects.toThrow(error);
});

it('reads a file with stray NUL bytes or with two byte order marks', () => {
  expect(decodeConfig(Buffer.from('a=1\0\n\0\0\0\0'), 'file').text).toBe('a=1\0\n\0\0\0\0');
  const twice = Buffer.from('\ufeff\ufeffa=1\nb=目录\n');
  expect(decodeText(twice, 'file').text).toBe('a=1\nb=目录\n');
  expect(encodeLike(twice, decodeConfig(twice, 'file').text, 'file')).toEqual(twice);
});

it('distinguishes GBK that happens to be valid UTF-8 from European text', () => {
  expect(decodeText(gbk('# 目录\n'), 'file').text).toBe('# 目录\n');
  expect(decodeText(gbk('# 数据\nvolumes=/小\n'), 'file').text).toBe('# 数据\nvolumes=/小\n');
  for (const text of ['# café', '# Größe', '# СССР', '# 20°'])
    expect(decodeText(Buffer.from(text), 'file')).toMatchObject({ text, encoding: 'utf-8' });
});

it('reads and preserves a file with both encodings and undecodable bytes', () => {
  const file = (value: string) =>
    Buffer.concat([
      gbk('# 内存\n'),
      Buffer.from(`# 内存\na=${value} #`),
      Buffer.from([0xff, 0x20]),
      gbk('上限'),
    ]);
  const { text, ...rest } = decodeConfig(file('1'), 'file');
  expect(text).toBe('# 内存\n# 内存\na=1 #\uf7ff 上限');
  expect(rest).toEqual({ encoding: 'mixed', undecodable: true });
  expect(encodeLike(file('1'), text.replace('a=1', 'a=22'), 'file')).toEqual(file('22'));
});

it('escapes undecodable bytes in a log line, and does not mistake truncated UTF-8 for GBK', () => {
  expect(decodeLine(Buffer.from([0x61, 0xff, 0x62]))).toBe('a\\xFFb');
  expect(decodeLine(Buffer.from('权限不够').subarray(0, 10))).toBe('权限不\\xE5');
});

it('drops NUL bytes, truncates long lines and accepts CR as a line ending', async () => {
  const bytes = Buffer.concat([Buffer.alloc(100_000), Buffer.from(`first\r${'x'.repeat(50_000)}\rlast`)]);
  expect(await linesOf(bytes, 9000, 10)).toEqual(['first', 'x'.repeat(10), 'last']);
});

it('fails on a damaged gzip file', async () => {
  await expect(linesOf(gzipSync(TEXT).subarray(0, 30), 8)).rejects.toThrow('unexpected end of file');
});
