import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { dirForFile } from '@/lib/testing/temp-dir';
import { imageIn, parseImageName } from './image-name';
import { inspectImage } from './saved-image';

const folder = dirForFile('deck-image-');

function entry(name: string, content: Buffer): Buffer {
  const header = Buffer.alloc(512);
  header.write(name, 0);
  header.write(`${content.length.toString(8).padStart(11, '0')}\0`, 124);
  header.write('0', 156);
  header.write('ustar\u000000', 257);
  const checksum = header.fill(' ', 148, 156).reduce((sum, byte) => sum + byte, 0);
  header.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148);
  return Buffer.concat([header, content, Buffer.alloc((512 - (content.length % 512)) % 512)]);
}

const json = (value: unknown) => Buffer.from(JSON.stringify(value));

function saved(tags: string[] | null, architecture = 'amd64'): Buffer {
  const config = 'blobs/sha256/abc';
  return Buffer.concat([
    entry('blobs/sha256/layer', Buffer.alloc(3_000_001, 7)),
    entry(config, json({ architecture })),
    entry('manifest.json', json([{ Config: config, RepoTags: tags, Layers: [] }])),
    Buffer.alloc(1024),
  ]);
}

const inspect = (content: Buffer) => {
  const file = path.join(folder, 'image');
  writeFileSync(file, content);
  return inspectImage(file).catch(({ code }) => code);
};

describe('a saved image', () => {
  const name = 'dolphindb/dolphindb:v3.00.5';

  test('reports its name, version and architecture, gzipped or not, even when other entries precede the manifest', async () => {
    const facts = { name, arch: 'x86_64', version: '3.00.5', variant: null };
    expect(await inspect(saved([name]))).toEqual(facts);
    expect(await inspect(gzipSync(saved([name])))).toEqual(facts);
  });

  test('is rejected if it is not an image, is truncated or unnamed, or has an unknown architecture or version', async () => {
    expect(await inspect(Buffer.from('PK, but no image'))).toBe('IMAGE-FILE');
    expect(await inspect(Buffer.alloc(0))).toBe('IMAGE-FILE');
    expect(await inspect(Buffer.alloc(4096, 1))).toBe('IMAGE-FILE');
    expect(await inspect(saved([name]).subarray(0, 100_000))).toBe('IMAGE-FILE');
    expect(await inspect(gzipSync(saved([name])).subarray(0, 900))).toBe('IMAGE-FILE');
    expect(await inspect(saved(null))).toBe('IMAGE-FILE');
    expect(await inspect(saved([name], 's390x'))).toBe('IMAGE-FILE');
    expect(await inspect(saved(['dolphindb/dolphindb:latest']))).toBe('IMAGE-NAME');
  });
});

test('parses the version and build from an image tag', () => {
  expect(parseImageName('registry:5000/ddb:v2.00.12.2-abi')).toEqual({
    version: '2.00.12.2',
    variant: 'ABI',
  });
  expect(parseImageName(`a/b:3.00.5-alpine@sha256:${'a'.repeat(64)}`)).toEqual({
    version: '3.00.5',
    variant: null,
  });
  for (const name of ['registry:5000/ddb', 'ddb', 'ddb:v4.1', 'ddb:$(id)', 'ddb:v3.00.5 x'])
    expect(() => parseImageName(name)).toThrow(/IMAGE-NAME/);
});

test('a bare tag or version resolves to the configured repository', () => {
  expect(imageIn('r:5000/ddb', 'v3.00.5')).toBe('r:5000/ddb:v3.00.5');
  expect(imageIn('r:5000/ddb', '3.00.5')).toBe('r:5000/ddb:v3.00.5');
  expect(imageIn('r:5000/ddb', 'other/ddb:v3.00.5')).toBe('other/ddb:v3.00.5');
});

test.each([
  ['DolphinDB_Linux64_V3.00.2/server/dolphindb', 'repacked as a tar archive'],
  ['./dolphindb.cfg', 'repacked as a tar archive'],
  ['DolphinDB_Linux64_V3.00.2.zip', 'not an image'],
])('a tar archive of %s is answered with the advice to upload the ZIP file', async (name, problem) => {
  const file = path.join(folder, 'repacked');
  writeFileSync(file, gzipSync(Buffer.concat([entry(name, Buffer.alloc(2_000_000)), Buffer.alloc(1024)])));
  await expect(inspectImage(file)).rejects.toMatchObject({
    text: { en: expect.stringContaining(problem) },
    detail: { remedy: { en: expect.stringContaining('ZIP file') } },
  });
});

test('an archive with more files than an image has is rejected', async () => {
  const files = Array.from({ length: 2001 }, (_, at) => entry(`file${at}`, Buffer.alloc(0)));
  expect(await inspect(Buffer.concat([...files, saved(['dolphindb/dolphindb:v3.00.5'])]))).toBe('IMAGE-FILE');
});

test.each([
  ['not a tar archive', Buffer.alloc(4096, 1)],
  ['the archive has no manifest.json', Buffer.concat([entry('notes', json({})), Buffer.alloc(1024)])],
])('the error for a file that is no image gives the cause: %s', async (seen, content) => {
  const file = path.join(folder, 'other');
  writeFileSync(file, content);
  await expect(inspectImage(file)).rejects.toMatchObject({ code: 'IMAGE-FILE', detail: { seen } });
});
