// @needs hosts=0
import { appendFileSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { fakeS3 } from '@/lib/testing/fake-s3';
import { localHost } from '@/lib/testing/local-host';
import { writePoint } from '@/lib/testing/restore-point-files';
import { dirForTest } from '@/lib/testing/temp-dir';
import { HostStore } from './host-store';
import { withStoreBriefly } from './open-store';
import { readCopy } from './read-copy';
import { S3Client } from './s3-client';
import { S3Store } from './s3-store';
import { readWhole } from './store';
import * as targets from './targets';

const { signal } = new AbortController();
const key = { policyId: 'p1', pointId: '20200101T000000Z-0000abcd' };
const refusal = (seen: string, code = 'RESTORE-POINT-DAMAGED') => ({
  code,
  detail: { seen: expect.stringContaining(seen) },
});

function storedCopy() {
  const root = dirForTest('deck-copy-');
  const { dir, manifest, manifestSha256 } = writePoint(`${root}/points/p1/${key.pointId}`, 1, {
    'data/a': 'rows',
  });
  const store = new HostStore(localHost(), root, signal);
  const file = `${dir}/manifest.json`;
  const describe = (change: object) => writeFileSync(file, JSON.stringify({ ...manifest, ...change }));
  /** Replaces the file list, with a manifest that has its hash. */
  const list = (paths: string[], totals = {}) => {
    const text = paths.map((path) => `${sha256('rows')}\t4\t${path}\n`).join('');
    writeFileSync(`${dir}/files.tsv`, text);
    describe({ files: { count: paths.length, bytes: 4 * paths.length, sha256: sha256(text), ...totals } });
  };
  const read = async (hash?: string) => readCopy(store, await store.list('points'), key, hash);
  return { file, manifestSha256, describe, list, read };
}

test('an intact copy is read', async () => {
  const { read, manifestSha256 } = storedCopy();
  expect((await read(manifestSha256)).files).toMatchObject([{ path: 'data/a', bytes: 4 }]);
});

test('a copy whose manifest is not the recorded one is damaged', async () => {
  const { read, describe, manifestSha256 } = storedCopy();
  describe({ createdBy: 'bert' });
  await expect(read(manifestSha256)).rejects.toMatchObject(refusal('manifest.json: SHA-256 differs'));
});

test.each([
  ['no manifest', 'manifest.json: missing', ({ file }) => rmSync(file)],
  ['a huge manifest', 'larger than', ({ file }) => truncateSync(file, 256 * 2 ** 20 + 1)],
  ['a manifest that is cut short', 'not JSON', ({ file }) => truncateSync(file, 20)],
  [
    'a file list that is not the recorded one',
    'files.tsv: SHA-256 differs',
    ({ list }) => list(['data/a'], { sha256: sha256('another list') }),
  ],
  ['a path as its policy', 'invalid policy id', (c) => c.describe({ policy: { id: '../p1', name: 'n' } })],
  ['another policy', 'another restore point', (c) => c.describe({ policy: { id: 'p2', name: 'n' } })],
  ['another id', 'another restore point', (c) => c.describe({ id: '20200102T000000Z-0000abcd' })],
  ['a line break in a name', 'invalid name', (c) => c.describe({ cluster: { id: 'c', name: 'a\nb' } })],
  ['a second spelling of a path', 'invalid path', ({ list }) => list(['data/./a'])],
  ['a file that is named like a partial one', 'invalid path', ({ list }) => list(['data/a.deck-part'])],
  ['a file that is listed twice', 'totals differ', ({ list }) => list(['data/a', 'data/a'])],
  ['more bytes than it declares', 'totals differ', ({ list }) => list(['data/a'], { bytes: 1 })],
  ['fewer files than it declares', 'totals differ', ({ list }) => list(['data/a'], { count: 2 })],
])('a copy with %s is damaged', async (_, seen, damage) => {
  const copy = storedCopy();
  damage(copy);
  await expect(copy.read()).rejects.toMatchObject(refusal(seen));
});

test('a file on a host that has grown since its listing is damaged', async () => {
  const root = dirForTest('deck-copy-');
  const store = new HostStore(localHost(), root, signal);
  writeFileSync(`${root}/a`, 'rows');
  expect(String(await readWhole(store, 'a', 4))).toBe('rows');
  appendFileSync(`${root}/a`, '!');
  await expect(readWhole(store, 'a', 4)).rejects.toMatchObject(refusal('a: too long'));
});

test('a write to a host fails if the source of a file is damaged, and keeps the files before it', async () => {
  const root = dirForTest('deck-copy-');
  const files = ['a', 'b'].map((path) => ({ path, bytes: 4, sha256: sha256('rows') }));
  const content = Readable.from([Buffer.from('rowsrowz')]);
  await expect(new HostStore(localHost(), root, signal).write(files, content)).rejects.toMatchObject(
    refusal('b: SHA-256 differs'),
  );
  expect([readdirSync(root), readFileSync(`${root}/a`, 'utf8')]).toEqual([['a'], 'rows']);
});

test.each([
  ['fewer bytes than a file has', 'row', (store) => readWhole(store, 'a', 4), refusal('a: wrong size')],
  [
    'an endless listing',
    `<ListBucketResult>${' '.repeat(8 * 2 ** 20)}</ListBucketResult>`,
    (store) => store.list('points'),
    refusal('the response is too long', 'OFFSITE-REJECTED'),
  ],
  [
    'a web page instead of a listing',
    '<html>Welcome</html>',
    (store) => store.list('points'),
    refusal('not a bucket listing', 'OFFSITE-REJECTED'),
  ],
])('a bucket that responds with %s is not believed', async (_, body, ask, expected) => {
  const s3 = await fakeS3();
  const client = new S3Client(s3.location, 'secret', signal, []);
  onTestFinished(() => client.close().finally(s3.close));
  s3.quirks.intercept = () => ({ body });
  await expect(ask(new S3Store(client, ''))).rejects.toMatchObject(expected);
});

test('a target that does not respond before the deadline counts as unreachable', async () => {
  const s3 = await fakeS3();
  onTestFinished(() => s3.close());
  const open = vi.spyOn(targets, 'secretKeyFor').mockReturnValue('secret');
  const deadline = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(AbortSignal.abort());
  onTestFinished(() => {
    open.mockRestore();
    deadline.mockRestore();
  });
  await expect(
    withStoreBriefly({ id: 't1', location: s3.location }, 5000, (store) => store.list('points')),
  ).rejects.toMatchObject(refusal('not finished within 5 s', 'OFFSITE-UNREACHABLE'));
});
