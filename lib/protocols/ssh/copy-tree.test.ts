import { lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { shell } from '@/lib/core/commands/quote';
import { localHost } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { copyTree } from './copy-tree';
import { WORTH_BYTES } from './host-to-host-copy';
import type { HostConnection } from './types';

const conn = localHost();
const limits = { timeoutMs: 60_000 };
let from: string;
let to: string;
const copied = () => readdirSync(to, { recursive: true }).sort();

beforeEach(() => {
  const base = dirForTest('deck-copy-tree-');
  from = join(base, "it's here");
  to = join(base, 'and $there');
  mkdirSync(`${from}/sub`, { recursive: true });
  mkdirSync(to);
  writeFileSync(`${from}/sub/a`, 'rows', { mode: 0o700 });
  writeFileSync(`${from}/-b\n`, 'more');
  symlinkSync('sub/a', `${from}/link`);
});

test('copies a whole directory with its links and modes, whatever the umask', async () => {
  const wrap = (tar: string) => `umask 177 && ${tar}`;
  expect(await copyTree({ conn, dir: from }, { conn, dir: to, wrap }, limits)).toBe('through-deck');
  expect(copied()).toEqual(['-b\n', 'link', 'sub', 'sub/a']);
  expect(readFileSync(`${to}/sub/a`, 'utf8')).toBe('rows');
  expect(lstatSync(`${to}/sub/a`).mode & 0o777).toBe(0o700);
  expect(lstatSync(`${to}/link`).isSymbolicLink()).toBe(true);
});

test('copies only the listed paths, with the flags for each end', async () => {
  await copyTree(
    { conn, dir: from, list: '-b\n\0link\0sub\0', tarFlags: ['-h', '--no-recursion'] },
    { conn, dir: to, tarFlags: ['--transform=s/link/file/'] },
    limits,
  );
  expect(copied()).toEqual(['-b\n', 'file', 'sub']);
  expect(readFileSync(`${to}/file`, 'utf8')).toBe('rows');
});

test('an empty list copies nothing', async () => {
  await copyTree({ conn, dir: from, list: '' }, { conn, dir: to }, limits);
  expect(copied()).toEqual([]);
});

test('a list in Base64 can name a file that is not UTF-8', async () => {
  const gbk = (dir: string) => Buffer.concat([Buffer.from(dir), Buffer.from([0x2f, 0xd2, 0xf2])]);
  writeFileSync(gbk(from), 'gbk');
  const list = Buffer.from([0xd2, 0xf2, 0]).toString('base64');
  await copyTree({ conn, dir: from, list, isBase64: true }, { conn, dir: to }, limits);
  expect(readFileSync(gbk(to), 'utf8')).toBe('gbk');
});

test('progress stops at the size of the files', async () => {
  const progress = vi.fn();
  await copyTree({ conn, dir: from }, { conn, dir: to }, { ...limits, bytes: 8, progress });
  expect(progress).toHaveBeenLastCalledWith(8, 8, 'bytes');
});

test('a failure at either end fails the copy', async () => {
  const missing = copyTree({ conn, dir: from, list: 'gone\0' }, { conn, dir: to }, limits);
  await expect(missing).rejects.toThrow('gone');
  const wrap = (tar: string) => `${tar} && ${shell`ls ${to}/manifest.json`}`;
  await expect(copyTree({ conn, dir: from }, { conn, dir: to, wrap }, limits)).rejects.toThrow(
    'manifest.json',
  );
});

test.each([
  { tryDirect: true, bytes: WORTH_BYTES, canSignIn: true, route: 'direct' },
  { tryDirect: true, bytes: WORTH_BYTES, canSignIn: false, route: 'through-deck' },
  { tryDirect: true, bytes: WORTH_BYTES - 1, canSignIn: true, route: 'through-deck' },
  { tryDirect: false, bytes: WORTH_BYTES, canSignIn: true, route: 'through-deck' },
])('chooses the route: %o', async ({ canSignIn, route, ...options }) => {
  // A direct copy edits authorized_keys, so this host runs only the commands of a copy through Deck.
  const exec: HostConnection['exec'] = async (command, given) => {
    if (command.startsWith('tar ')) return conn.exec(command, given);
    const stdout = '/tmp/keys 127.0.0.1 22 dba';
    return { exitCode: canSignIn ? 0 : 3, stdout, stderr: '', timedOut: false, cancelled: false };
  };
  const host = { ...conn, exec };
  const taken = await copyTree({ conn: host, dir: from }, { conn: host, dir: to }, { ...limits, ...options });
  expect(taken).toBe(route);
  expect(copied()).toHaveLength(route === 'direct' ? 0 : 4);
});
