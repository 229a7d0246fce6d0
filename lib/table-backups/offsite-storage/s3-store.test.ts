import { randomBytes } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { fakeS3, s3Error } from '@/lib/testing/fake-s3';
import { localHost } from '@/lib/testing/local-host';
import { writePoint } from '@/lib/testing/restore-point-files';
import { dirForFile } from '@/lib/testing/temp-dir';
import { CheckedFiles } from './checked-files';
import { HostStore } from './host-store';
import { fileListPath, manifestPath, objectPath } from './layout';
import { pruneCopies } from './prune';
import { RateLimit } from './rate-limit';
import { readLocalPoint } from './read-copy';
import { S3Client } from './s3-client';
import { S3Store } from './s3-store';
import { readWhole, writeWhole } from './store';
import { uploadPoint } from './upload';

const scratch = dirForFile('deck-s3-');
const { signal } = new AbortController();
let s3: Awaited<ReturnType<typeof fakeS3>>;
let store: S3Store;

beforeEach(async () => {
  s3 = await fakeS3();
  store = new S3Store(new S3Client(s3.location, 'secret', signal, [1, 1, 1]), '');
});
afterEach(() => {
  s3.close();
  vi.restoreAllMocks();
});

async function upload(day: number, files: Record<string, string>, verifyAll = false) {
  const written = writePoint(mkdtempSync(`${scratch}/`), day, files);
  const local = new HostStore(localHost(), written.dir, signal);
  const point = await readLocalPoint(local, written.manifestSha256);
  const reading = new CheckedFiles();
  return {
    ...written,
    reading,
    ...(await uploadPoint(local, point, store, { verifyAll, reading, onProgress: () => {} })),
  };
}

test.each(['older', 'rejects-v2'] as const)(
  'storage without ListObjectsV2 is listed to its end: %s',
  async (listing) => {
    s3.quirks.listing = listing;
    for (let at = 0; at < 2001; at++) s3.objects.set(`files/p1/${at}`, Buffer.alloc(0));
    expect((await store.list('files')).size).toBe(2001);
  },
);

test('a listing that repeats itself is rejected', async () => {
  const body =
    '<ListBucketResult><IsTruncated>true</IsTruncated><NextMarker>a</NextMarker></ListBucketResult>';
  s3.quirks.intercept = () => ({ body });
  await expect(store.list('files')).rejects.toThrow('OFFSITE-REJECTED');
});

test('a bucket with a retention policy can be resumed, verified and pruned as far as it allows', async () => {
  s3.quirks.locked = () => true;
  const first = await upload(1, { 'data/a/1': 'one' });
  const second = await upload(2, { 'data/a/1': 'two' });
  s3.objects.delete(manifestPath(second));
  expect(await upload(2, { 'data/a/1': 'two' })).toMatchObject({ sentBytes: 0 });
  expect(await upload(2, { 'data/a/1': 'two' }, true)).toMatchObject({ sentBytes: 0 });
  const third = await upload(3, { 'data/a/1': 'three' });
  const prune = () => pruneCopies(store, 'p1', (ids) => ids.slice(0, -1));
  expect(await prune()).toMatchObject({ removed: [], isProtected: true });
  s3.quirks.locked = (key) => !key.includes(first.pointId);
  expect(await prune()).toMatchObject({ kept: [second.pointId, third.pointId], freedBytes: 0 });
  s3.objects.set(objectPath('p1', sha256('three')), Buffer.from('THREE'));
  await expect(upload(3, { 'data/a/1': 'three' }, true)).rejects.toThrow('OFFSITE-IMMUTABLE');
  s3.quirks.locked = () => false;
  expect(await prune()).toEqual({ kept: [third.pointId], removed: [second.pointId], freedBytes: 6 });
});

test('a new copy does not depend on archived files, and keeps cold ones that can be read', async () => {
  const files = { 'data/a/1': 'frozen', 'data/a/2': 'cold' };
  await upload(1, files);
  s3.classes
    .set(objectPath('p1', sha256('frozen')), 'GLACIER')
    .set(objectPath('p1', sha256('cold')), 'Archive');
  await expect(readWhole(store, objectPath('p1', sha256('frozen')), 6)).rejects.toThrow('OFFSITE-ARCHIVED');
  expect(await upload(2, files)).toMatchObject({
    sentBytes: 6,
    reading: { sawArchive: true, bad: new Map() },
  });
});

describe('pruning the older of two copies', () => {
  const CONTENTS = ['old', 'shared', 'new'];
  const stored = () => CONTENTS.filter((text) => s3.objects.has(objectPath('p1', sha256(text))));
  const prune = (index?: Parameters<typeof pruneCopies>[3]) =>
    pruneCopies(store, 'p1', (ids) => ids.slice(0, -1), index);
  let kept: Awaited<ReturnType<typeof upload>>;

  beforeEach(async () => {
    await upload(1, { 'data/a/1': 'old', 'data/a/2': 'shared' });
    kept = await upload(2, { 'data/a/1': 'new', 'data/a/2': 'shared' });
  });

  test.each([
    ['manifest', manifestPath],
    ['file list', fileListPath],
  ])('deletes no data until the %s of the newer one can be read', async (_, pathOf) => {
    const intact = s3.objects.get(pathOf(kept)) as Buffer;
    s3.objects.set(pathOf(kept), Buffer.from('damaged'));
    expect(await prune()).toMatchObject({ unreadable: kept.pointId, freedBytes: 0 });
    expect(stored()).toEqual(CONTENTS);
    s3.objects.set(pathOf(kept), intact);
    await prune();
    expect(stored()).toEqual(['shared', 'new']);
  });

  test('spares the data of a copy that has lost its manifest, and files that are not Deck’s', async () => {
    s3.objects.delete(manifestPath(kept));
    s3.objects.set(objectPath('p1', 'notes'), Buffer.from('mine'));
    await prune({ pointIds: [kept.pointId], onRemoved: vi.fn() });
    expect(stored()).toEqual(['shared', 'new']);
    expect(s3.objects.has(objectPath('p1', 'notes'))).toBe(true);
  });

  test('deletes no data unless the removal was recorded', async () => {
    const onRemoved = () => Promise.reject(new Error('not recorded'));
    await expect(prune({ pointIds: [], onRemoved })).rejects.toThrow('not recorded');
    expect(stored()).toEqual(CONTENTS);
  });
});

test('deleting from a versioned bucket does not count as freed space', async () => {
  s3.quirks.versioned = true;
  for (const day of [1, 2]) await upload(day, { 'data/a/1': `day ${day}` });
  expect(await pruneCopies(store, 'p1', (ids) => ids.slice(0, 1))).toMatchObject({
    freedBytes: 0,
    isVersioned: true,
  });
});

test.each([
  [403, 'SecondLevelDomainForbidden', 'OFFSITE-PATH-STYLE'],
  [403, 'PathStyleDomainForbidden', 'OFFSITE-PATH-STYLE'],
  [403, 'SignatureDoesNotMatch', 'OFFSITE-DENIED'],
  [403, 'VirtualHostDomainRequired', 'OFFSITE-PATH-STYLE'],
  [403, 'InsufficientStorageSpace', 'OFFSITE-FULL'],
  [409, 'ObjectLocked', 'OFFSITE-IMMUTABLE'],
  [503, 'UploadTrafficRateLimitExceeded', 'OFFSITE-BUSY'],
  [503, 'ActiveRequestLimitExceeded', 'OFFSITE-BUSY'],
  [400, 'UserNetworkTooSlow', 'OFFSITE-BUSY'],
  [507, 'XMinioStorageFull', 'OFFSITE-FULL'],
  [503, 'SlowDown', 'OFFSITE-BUSY'],
  [500, 'InternalError', 'OFFSITE-UNREACHABLE'],
])('HTTP %i %s is reported as %s', async (status, code, expected) => {
  s3.quirks.intercept = () => s3Error(status, code);
  await expect(store.list('files')).rejects.toThrow(expected);
});

test('a failure names a bucket that is also in the endpoint', async () => {
  // The first label of the loopback address stands in for the bucket.
  const twice = new S3Store(new S3Client({ ...s3.location, bucket: '127' }, 'secret', signal, []), '');
  await expect(twice.list('files')).rejects.toThrow('OFFSITE-BUCKET-TWICE');
});

test('an upload outlasts a long overload and a lost response to its completion', async () => {
  let refusals = 12;
  s3.quirks.intercept = () => (refusals-- > 0 ? s3Error(503, 'SlowDown') : undefined);
  s3.quirks.loseCompletion = true;
  const file = await writeWhole(store, 'big', randomBytes(9 * 2 ** 20));
  expect(await store.findDamaged([file])).toEqual([]);
});

test('every byte to and from the storage passes the rate limit, and no request has a total deadline', async () => {
  const limit = new RateLimit(2 ** 30);
  const taken = vi.spyOn(limit, 'take');
  const timeout = vi.spyOn(AbortSignal, 'timeout');
  const limited = new S3Store(new S3Client(s3.location, 'secret', signal, [], limit), '');
  for (const bytes of [1000, 300_000])
    await limited.findDamaged([await writeWhole(limited, 'a', randomBytes(bytes))]);
  expect(taken.mock.calls.reduce((sum, [bytes]) => sum + bytes, 0)).toBe(2 * 301_000);
  expect(timeout).not.toHaveBeenCalled();
});

test('a rate limit holds a caller back until the bytes of all callers are due', async () => {
  const limit = new RateLimit(1000);
  const stop = new AbortController();
  const waits = [limit.take(50, stop.signal), limit.take(3_600_000, stop.signal), limit.take(1, stop.signal)];
  stop.abort();
  expect((await Promise.allSettled(waits)).map(({ status }) => status)).toEqual([
    'fulfilled',
    'rejected',
    'rejected',
  ]);
});
