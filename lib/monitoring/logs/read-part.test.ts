import { appendFileSync, mkdirSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { localHost } from '@/lib/testing/local-host';
import { longLog, MemoryLog } from '@/lib/testing/logs';
import { dirForFile } from '@/lib/testing/temp-dir';
import { HostLogReader } from './host-reader';
import { readPart, type WantedPart } from './read-part';

const dir = dirForFile("deck rotated ' ");
const lines = longLog(3010)
  .toString()
  .split(/(?<=\n)/);
const slice = (from: number, to: number) => Buffer.from(lines.slice(from, to).join(''));
const filter = { levels: [], text: '', ignoreCase: false };
const newest: WantedPart = { to: 'newest', kind: 'log', stamp: '', filter };
const host = (name = 'dn1.log') =>
  new HostLogReader({ ...localHost(), close: () => {} }, path.join(dir, name));
const numbers = (entries: { text: string }[]) => entries.map(({ text }) => Number(text.split(' ').at(-1)));
const all = lines.map((_, n) => n);

beforeAll(() => {
  const files: [string, Buffer][] = [
    ['dn1.log.2.gz', gzipSync(slice(0, 500))],
    ['dn1.log-20240105', slice(500, 510)],
    ['20240105000dn1.log', slice(510, 3000)],
    ['P2-dn1.log', slice(0, 5)],
    ['dn1.log.bak', slice(0, 5)],
    ['dn1.log', slice(3000, 3010)],
  ];
  files.forEach(([name, content], age) => {
    writeFileSync(path.join(dir, name), content);
    utimesSync(path.join(dir, name), 1000 + age, 1000 + age);
  });
  mkdirSync(path.join(dir, 'dn1.log.9'));
});

test('paging back returns every line of the rotated files once, and no lines from other files', async () => {
  let part = await readPart(host(), newest);
  const seen = numbers(part.entries);
  for (let page = 0; page < 10 && !part.atStart; page++) {
    part = await readPart(host(), { ...newest, to: 'older', cursor: part.start });
    seen.unshift(...numbers(part.entries));
  }
  expect(seen).toEqual(all);
  expect(part.atStart).toBe(true);
});

test('finds a time in a compressed file and pages forward to the latest entry', async () => {
  const server = new MemoryLog(slice(3000, 3010));
  let part = await readPart(server, { ...newest, to: 'at', stamp: '2024-01-05 00:01:00' }, async () =>
    host(),
  );
  const seen = numbers(part.entries);
  for (let page = 0; page < 10 && !part.atEnd; page++) {
    part = await readPart(host(), { ...newest, to: 'newer', cursor: part.end });
    seen.push(...numbers(part.entries));
  }
  expect(seen).toEqual(all);
});

test('a search covers the rotated files', async () => {
  const part = await readPart(host(), { ...newest, filter: { ...filter, text: 'line 300' } });
  expect(numbers(part.entries)).toEqual([300, ...all.slice(3000)]);
  expect(part).toMatchObject({ atStart: true, search: { matches: 11 } });
});

test('shows the current file and the connection error when the host is unreachable', async () => {
  const down = new AppError('SSH-UNREACHABLE', { en: 'No route.', zh: '无法连接。' });
  const part = await readPart(new MemoryLog(slice(3000, 3010)), newest, () => Promise.reject(down));
  expect(part).toMatchObject({ entries: { length: 10 }, note: { en: expect.stringContaining('No route.') } });
});

test('NUL bytes at the start of a file are skipped in paging and searching', async () => {
  const file = path.join(dir, 'padded.log');
  writeFileSync(`${file}.1`, slice(0, 5));
  writeFileSync(file, '');
  truncateSync(file, 3_000_000);
  appendFileSync(file, slice(5, 10));
  expect(numbers((await readPart(host('padded.log'), newest)).entries)).toEqual(all.slice(0, 10));
  const found = await readPart(host('padded.log'), { ...newest, filter: { ...filter, levels: ['INFO'] } });
  expect(numbers(found.entries)).toEqual(all.slice(0, 9));
  appendFileSync(file, slice(10, 3000));
  const at = await readPart(host('padded.log'), { ...newest, to: 'at', stamp: '2024-01-05 00:45:00' });
  expect(numbers(at.entries)).toContain(2700);
});
