import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { elf, type Item, layout, zipBytes } from '@/lib/testing/packages/zip';
import { dirForFile } from '@/lib/testing/temp-dir';
import { inspectPackage } from './inspect';

const dir = dirForFile('deck-inspect-');

let made = 0;

function save(bytes: Buffer, name = 'DolphinDB_Linux64_V3.00.4.zip'): string {
  const file = path.join(dir, `${++made}-${name}`);
  writeFileSync(file, bytes);
  return file;
}

async function inspect(items: Record<string, Item>, name = 'DolphinDB_Linux64_V3.00.4.zip') {
  return inspectPackage(save(await zipBytes(items), name), name);
}

const refusal = (work: Promise<unknown>) =>
  work.then(
    () => new AppError('accepted', { en: '', zh: '' }),
    (error) => error as AppError,
  );
const without = (...names: string[]) =>
  Object.fromEntries(Object.entries(layout).filter(([name]) => !names.includes(name)));
const rename = (bytes: Buffer, from: string, to: string) =>
  Buffer.from(bytes.toString('latin1').replaceAll(from, to), 'latin1');

describe('inspectPackage', () => {
  it('returns the details of a valid package', async () => {
    expect(await inspect(layout, 'DolphinDB_Linux64_V2.00.11.3_ABI.zip')).toEqual({
      version: '2.00.11.3',
      variant: 'ABI',
      arch: 'x86_64',
      fileCount: 8,
      unpackedBytes: 4096 + 7,
    });
  });

  it('reads the architecture from the binary, and the version only from a file name that contains it', async () => {
    const items = { ...layout, 'server/dolphindb': { data: elf(0xb7) } };
    expect(await inspect(items, 'upload-1.part')).toMatchObject({
      arch: 'aarch64',
      version: null,
    });
    expect((await refusal(inspect(items))).code).toBe('PACKAGE-ARCH');
  });

  it('accepts symbolic links within the package, and a package without dolphindb.dos', async () => {
    const links = {
      'server/libunwind.so': { data: 'libunwind.so.4', mode: 0o120777 },
      'server/clusterDemo/lic': { data: '../dolphindb.lic', mode: 0o120777 },
    };
    expect(await inspect({ ...without('server/dolphindb.dos'), ...links })).toMatchObject({
      arch: 'x86_64',
    });
  });

  it('reports which required files are missing', async () => {
    const error = await refusal(inspect(without('server/dolphindb', 'server/clusterDemo/startAgent.sh')));
    expect([error.code, error.detail.seen]).toEqual([
      'PACKAGE-LAYOUT',
      'missing: server/dolphindb, server/clusterDemo/startAgent.sh',
    ]);
    expect(error.text.zh && error.detail.remedy?.zh).toBeTruthy();
  });

  it.each([
    ['PACKAGE-WINDOWS', { ...layout, 'server/dolphindb.exe': {} }],
    [
      'PACKAGE-NESTED',
      Object.fromEntries(Object.entries(layout).map(([name, item]) => [`DolphinDB/${name}`, item])),
    ],
    ['PACKAGE-EXECUTABLE', { ...layout, 'server/dolphindb': { data: '#!/bin/sh\n' } }],
    ['PACKAGE-EXECUTABLE', { ...layout, 'server/dolphindb': { data: elf(0x28) } }],
    ['PACKAGE-EXECUTABLE', { ...layout, 'server/dolphindb': { data: '' } }],
    ['PACKAGE-UNSAFE-LINK', { ...layout, 'server/a': { data: '/etc/passwd', mode: 0o120777 } }],
    ['PACKAGE-UNSAFE-LINK', { ...layout, 'server/a': { data: '../../x', mode: 0o120777 } }],
    ['PACKAGE-UNSAFE-LINK', { ...layout, 'server/a': { data: 'clusterDemo/..', mode: 0o120777 } }],
    [
      'PACKAGE-UNSAFE-LINK',
      { ...layout, 'server/a': { data: 'clusterDemo', mode: 0o120777 }, 'server/a/b': {} },
    ],
    ['PACKAGE-UNSAFE-LINK', { ...layout, 'server/a': { data: '', mode: 0o120777 } }],
    ['PACKAGE-UNSAFE-LINK', { ...layout, 'server/fifo': { mode: 0o010644 } }],
  ])('rejects an invalid package with %s', async (code, items) => {
    expect((await refusal(inspect(items as Record<string, Item>))).code).toBe(code);
  });

  it.each(['../../etc.txt', '/etc/xxxx.txt', 'server\\xx.txt', 'server/\nx.txt', 'server/./.txt'])(
    'rejects the path %j',
    async (unsafe) => {
      const bytes = rename(await zipBytes({ ...layout, 'server/xx.txt': {} }), 'server/xx.txt', unsafe);
      expect((await refusal(inspectPackage(save(bytes)))).code).toBe('PACKAGE-UNSAFE-PATH');
    },
  );

  it('rejects a duplicate path', async () => {
    const bytes = rename(
      await zipBytes({ ...layout, 'server/startXX': {}, 'server/startYY': {} }),
      'server/startYY',
      'server/startXX',
    );
    expect((await refusal(inspectPackage(save(bytes)))).code).toBe('PACKAGE-UNSAFE-PATH');
  });

  it('rejects an encrypted archive', async () => {
    const bytes = await zipBytes(layout);
    for (
      let at = bytes.indexOf('PK\x01\x02', 0, 'latin1');
      at !== -1;
      at = bytes.indexOf('PK\x01\x02', at + 4, 'latin1')
    ) {
      bytes.writeUInt16LE(bytes.readUInt16LE(at + 8) | 1, at + 8);
    }
    expect((await refusal(inspectPackage(save(bytes)))).code).toBe('PACKAGE-ENCRYPTED');
  });

  it('rejects an implausibly large declared size as a zip bomb', async () => {
    const bytes = await zipBytes(layout);
    const first = bytes.indexOf('PK\x01\x02', 0, 'latin1');
    bytes.writeUInt32LE(0xfffffff0, first + 24);
    expect((await refusal(inspectPackage(save(bytes)))).code).toBe('PACKAGE-BOMB');
  });

  it('rejects entries whose data overlaps', async () => {
    const bytes = await zipBytes(layout);
    const first = bytes.indexOf('PK\x01\x02', 0, 'latin1');
    bytes.writeUInt32LE(bytes.length, first + 20);
    bytes.writeUInt32LE(bytes.length, first + 24);
    expect((await refusal(inspectPackage(save(bytes)))).code).toBe('PACKAGE-BOMB');
  });

  it('rejects a binary that is larger than its zip entry declares', async () => {
    const bytes = await zipBytes({ ...layout, 'server/dolphindb': { data: elf(0x3e, 200_000) } });
    const at = bytes.indexOf('server/dolphindb', bytes.indexOf('PK\x01\x02', 0, 'latin1')) - 46;
    bytes.writeUInt32LE(10, at + 24);
    expect((await refusal(inspectPackage(save(bytes)))).code).toBe('PACKAGE-DAMAGED');
  });

  it('gives distinct errors for an empty file, an HTML page, a non-zip file and a truncated zip', async () => {
    const cut = (await zipBytes(layout)).subarray(0, 600);
    const codes = await Promise.all(
      [Buffer.from(''), Buffer.from('<!DOCTYPE html>'), Buffer.from('hello'), cut].map(
        async (bytes) => (await refusal(inspectPackage(save(bytes)))).code,
      ),
    );
    expect(codes).toEqual(['PACKAGE-EMPTY', 'PACKAGE-HTML', 'PACKAGE-NOT-ZIP', 'PACKAGE-DAMAGED']);
  });

  it('returns a result or throws an AppError when a byte of the zip’s central directory is flipped', async () => {
    const good = await zipBytes(layout);
    for (let at = good.indexOf('PK\x01\x02', 0, 'latin1'); at < good.length; at += 3) {
      const bytes = Buffer.from(good);
      bytes[at] = (bytes[at] ?? 0) ^ 0xff;
      expect(await refusal(inspectPackage(save(bytes, 'flipped.zip')))).toBeInstanceOf(AppError);
    }
  });
});
