// @needs seaweedfs
import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePort } from '@/e2e/support/free-port';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { Policy } from '@/lib/table-backups/restore-points/store';
import { localHost } from '@/lib/testing/local-host';
import { writePoint } from '@/lib/testing/restore-point-files';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { seaweedFs } from '@/lib/testing/seaweedfs';
import { connectAs } from '@/lib/testing/ssh/sandbox';
import { newAgeKey, parseAgeKey } from './age-key';
import { scanTarget } from './copies';
import { downloadPoint } from './download';
import { EncryptedStore } from './encrypted-store';
import { HostStore } from './host-store';
import { fileListPath, manifestPath, objectPath } from './layout';
import { testTarget } from './open-store';
import { pruneCopies } from './prune';
import { readCopy, readLocalPoint } from './read-copy';
import { expiryFor } from './retention';
import { S3Client } from './s3-client';
import { S3Store } from './s3-store';
import { type Store, writeWhole } from './store';
import { listTargets, saveTarget } from './targets';
import { uploadPoint } from './upload';

const anna = { userName: 'anna' };
const { signal } = new AbortController();
const scratch = mkdtempSync(`${tmpdir()}/deck-offsite-`);
const newDir = () => mkdtempSync(`${scratch}/`);
const local = (dir: string) => new HostStore(localHost(), dir, signal);
let s3: Awaited<ReturnType<typeof seaweedFs>>;
let conn: HostConnection;
let count = 0;

withDatabase();
beforeAll(async () => {
  [s3, conn] = await Promise.all([seaweedFs(), connectAs(0)]);
}, 700_000);
afterAll(async () => {
  await conn.exec('rm -rf /tmp/offsite-*', { timeoutMs: 20_000 });
  conn.close();
  await s3.close();
  rmSync(scratch, { recursive: true });
});

const location = (prefix: string) => ({
  kind: 's3' as const,
  endpoint: s3.endpoint,
  bucket: s3.bucket,
  accessKey: s3.accessKey,
  region: 'us-east-1',
  pathStyle: true,
  prefix,
});
const bucket = (prefix: string) => new S3Store(new S3Client(location(prefix), s3.secretKey, signal), prefix);
const stores = {
  S3: () => bucket(`a/${count++}`),
  'encrypted S3': () => new EncryptedStore(bucket(`a/${count++}`), randomBytes(32)),
  'an encrypted host': () =>
    new EncryptedStore(new HostStore(conn, `/tmp/offsite-${count++}`, signal), randomBytes(32)),
  'a host': () => new HostStore(conn, `/tmp/offsite-${count++}`, signal),
};

type Written = ReturnType<typeof writePoint>;
async function upload({ dir, manifestSha256 }: Written, store: Store, verifyAll = false) {
  const point = await readLocalPoint(local(dir), manifestSha256);
  return uploadPoint(local(dir), point, store, { verifyAll, onProgress: () => {} });
}
/** Returns the paths of the files that could not be fetched. */
async function fetchInto(dir: string, point: Written, store: Store) {
  const copy = await readCopy(store, await store.list('points'), point);
  return (await downloadPoint(store, copy, local(dir), () => {})).map(({ path }) => path);
}
async function expectFetched(point: Written, store: Store, dir = newDir()) {
  expect(await fetchInto(dir, point, store)).toEqual([]);
  expect(execFileSync('diff', ['-r', point.dir, dir], { encoding: 'utf8' })).toBe('');
}

describe.each(Object.entries(stores))('with %s', (_name, newStore) => {
  test('a copy shares unchanged files with an earlier one and can still be fetched intact after that one is pruned', async () => {
    const store = newStore();
    const shared = {
      'data/a/big': randomBytes(17 * 2 ** 20 + 1),
      "data/a/表 $(x) 'q' \\n": 'odd',
      'data/a/empty': '',
      'data/a/twin': 'odd',
    };
    const first = writePoint(newDir(), 1, { ...shared, 'data/a/day': 'one' });
    const second = writePoint(newDir(), 2, { ...shared, 'data/a/day': 'other' });
    expect(await upload(first, store)).toEqual({ sentBytes: 17 * 2 ** 20 + 7, repairedFiles: 0 });
    expect(await upload(second, store)).toEqual({ sentBytes: 5, repairedFiles: 0 });
    await writeWhole(store, 'files/p1/notes.txt', Buffer.from('not from Deck'));
    expect(await pruneCopies(store, 'p1', (ids) => ids.slice(0, 1))).toEqual({
      kept: [second.pointId],
      removed: [first.pointId],
      freedBytes: 3,
    });
    expect([...(await store.list('points')).keys()].sort()).toEqual([
      fileListPath(second),
      manifestPath(second),
    ]);
    await expectFetched(second, store);
  });

  test('uploading a damaged source writes no manifest, and a retry sends only the missing files', async () => {
    const store = newStore();
    const point = writePoint(newDir(), 1, { 'data/a/1': 'first', 'data/a/2': 'second' });
    await writeWhole(store, objectPath('p1', sha256('first')), Buffer.from('first'));
    writeFileSync(`${point.dir}/data/a/2`, 'SECOND');
    await expect(upload(point, store)).rejects.toThrow('RESTORE-POINT-DAMAGED');
    rmSync(`${point.dir}/data/a/2`);
    await expect(upload(point, store)).rejects.toThrow('RESTORE-POINT-DAMAGED');
    expect([...(await store.list('points')).keys()]).toEqual([fileListPath(point)]);
    writeFileSync(`${point.dir}/data/a/2`, 'second');
    expect(await upload(point, store)).toMatchObject({ sentBytes: 6 });
  });

  test('a damaged or missing file in the target is left out of a fetch, and verifying repairs it', async () => {
    const store = newStore();
    const dir = newDir();
    const point = writePoint(newDir(), 1, { 'data/a/1': 'first', 'data/a/2': 'second' });
    await upload(point, store);
    await store.remove([objectPath('p1', sha256('first'))]);
    expect(await fetchInto(newDir(), point, store)).toEqual(['data/a/1']);
    await writeWhole(store, objectPath('p1', sha256('second')), Buffer.from('SECOND'));
    await upload(point, store);
    expect(await fetchInto(dir, point, store)).toEqual(['data/a/2']);
    expect(readFileSync(`${dir}/data/a/1`, 'utf8')).toBe('first');
    expect(await upload(point, store, true)).toEqual({ sentBytes: 6, repairedFiles: 1 });
    await expectFetched(point, store, dir);
  });
});

test('a listing of over 1,000 objects is read to its end, and unfinished uploads are aborted', async () => {
  const store = bucket('many');
  const files = Array.from({ length: 1001 }, (_, at) => ({
    path: `files/p1/${at}`,
    bytes: 0,
    sha256: sha256(''),
  }));
  await store.write(files, store.read([]));
  expect((await store.list('files')).size).toBe(1001);
  await s3.send('many/files/p1/big?uploads', { method: 'POST' });
  const uploads = async () => (await s3.send('?uploads')).text();
  expect(await uploads()).toContain('p1/big');
  await store.abortUploads('files/p1');
  expect(await uploads()).not.toContain('p1/big');
});

test('retention deletes no data files while a retained copy is unreadable', async () => {
  const store = bucket('unreadable');
  const [old, kept] = [1, 2].map((day) => writePoint(newDir(), day, { 'data/a/1': 'same' })) as [
    Written,
    Written,
  ];
  for (const point of [old, kept]) await upload(point, store);
  await writeWhole(store, fileListPath(kept), Buffer.alloc(0));
  expect(await pruneCopies(store, 'p1', () => [old.pointId])).toMatchObject({ unreadable: kept.pointId });
  expect((await store.list('files')).size).toBe(1);
});

test('a fresh Deck install finds complete copies, reports unreadable ones and applies the retention policy', async () => {
  const store = bucket('scan');
  const points = [1, 2, 3, 4, 5].map((day) => writePoint(newDir(), day, { 'data/a/1': 'x' }));
  for (const point of points) await upload(point, store);
  const [first, second, incomplete, moved, broken] = points as [Written, Written, Written, Written, Written];
  await store.remove([manifestPath(incomplete)]);
  await writeWhole(store, manifestPath(moved), readFileSync(`${first.dir}/manifest.json`));
  await writeWhole(store, manifestPath(broken), Buffer.from('{'));
  const id = await saveTarget(
    { name: 'scan', location: { ...location('/scan/'), ...s3.readOnly }, ...s3.readOnly },
    anna,
  );
  expect(await scanTarget({ id }, anna)).toMatchObject({
    found: 2,
    unreadable: [{ path: manifestPath(broken) }, { path: manifestPath(moved) }],
  });
  const policy = {
    id: 'p1',
    clusterId: 'c',
    keepDaily: 1,
    keepWeekly: 0,
    keepMonthly: 0,
    timeZone: 'UTC',
  } as Policy;
  expect((await expiryFor(policy, id, new Date()))(points.map(({ pointId }) => pointId))).toEqual([
    first.pointId,
  ]);
  await store.remove([manifestPath(second), fileListPath(second)]);
  const { found, unreadable } = await scanTarget({ id }, anna);
  expect([found, unreadable[0]?.message.en]).toEqual([
    1,
    expect.stringContaining('no longer in the storage'),
  ]);
});

test.each([
  ['data/../../etc/x'],
  ['/etc/x'],
  ['data//x'],
  ['data/./x'],
  ['data/x\r'],
  ['manifest.json'],
  ['data/x', 'data/x'],
])('a file list that names %j is rejected', async (...paths) => {
  const store = local(newDir());
  const point = writePoint(newDir(), 1, {});
  const list = paths.map((path) => `${sha256('')}\t0\t${path}\n`).join('');
  const files = { count: paths.length, bytes: 0, sha256: sha256(list) };
  await writeWhole(store, fileListPath(point), Buffer.from(list));
  await writeWhole(store, manifestPath(point), Buffer.from(JSON.stringify({ ...point.manifest, files })));
  await expect(readCopy(store, await store.list('points'), point)).rejects.toThrow('RESTORE-POINT-DAMAGED');
});

test('the target test reports the specific problem, and a saved key works only for its own endpoint', async () => {
  const good = { name: 'vault', location: location('t'), secretKey: s3.secretKey };
  const closed = { ...good.location, endpoint: `http://127.0.0.1:${await freePort()}` };
  await expect(testTarget({ ...good, secretKey: 'wrong' }, anna)).rejects.toThrow('OFFSITE-DENIED');
  await expect(testTarget({ ...good, location: closed }, anna)).rejects.toThrow('OFFSITE-UNREACHABLE');
  for (const wrong of [{ prefix: '../x' }, { bucket: 'a/b' }, { endpoint: `${s3.endpoint}/backups` }])
    await expect(testTarget({ ...good, location: { ...good.location, ...wrong } }, anna)).rejects.toThrow(
      'OFFSITE-LOCATION',
    );
  const saved = { ...good, id: await saveTarget(good, anna), secretKey: '' };
  await testTarget(saved, anna);
  for (const verb of [testTarget, saveTarget])
    await expect(verb({ ...saved, location: closed }, anna)).rejects.toThrow('OFFSITE-KEY');
  const stored = [await db().offsiteTarget.findMany(), await db().auditEntry.findMany(), await listTargets()];
  expect(JSON.stringify(stored)).not.toContain(s3.secretKey);
});

test('a full host target is reported with a remedy', async () => {
  const dir = `/tmp/offsite-${count++}`;
  await conn.exec(`mkdir ${dir} && ln -s /dev/full ${dir}/a.deck-part`, { timeoutMs: 20_000 });
  await expect(writeWhole(new HostStore(conn, dir, signal), 'a', randomBytes(2 ** 20))).rejects.toThrow(
    'OFFSITE-FULL',
  );
});

test.each(['docs/backup/offsite-backups.md', 'docs/zh/backup/offsite-backups.md'])(
  'the scripts in %s rebuild a restore point without Deck',
  async (page) => {
    const [rebuild = 'false', decrypt = 'false'] = [
      ...readFileSync(page, 'utf8').matchAll(/```sh\n(set -e[^`]+)```/g),
    ].map(([, script]) => script);
    const ENCRYPTED = newDir();
    const TARGET = newDir();
    const OUT = newDir();
    const KEY = `${newDir()}/key`;
    const key = newAgeKey();
    const point = writePoint(newDir(), 1, {
      'data/a/bad': 'lost',
      'data/a b/表': 'rows',
      'settings.bin': 'users',
    });
    const run = (script: string) =>
      spawnSync('sh', ['-c', script], {
        encoding: 'utf8',
        env: { ...process.env, ENCRYPTED, TARGET, OUT, KEY, POLICY: 'p1', POINT: point.pointId },
      });
    writeFileSync(KEY, key);
    await upload(point, new EncryptedStore(local(ENCRYPTED), parseAgeKey(key) as Uint8Array));
    writeFileSync(`${ENCRYPTED}/files/p1/0.age`, 'damaged');
    expect([run(decrypt), run(rebuild)]).toMatchObject([{ status: 0 }, { status: 0 }]);
    expect(execFileSync('diff', ['-r', point.dir, OUT], { encoding: 'utf8' })).toBe('');
    rmSync(OUT, { recursive: true });
    writeFileSync(`${TARGET}/${objectPath('p1', sha256('lost'))}`, 'LOST');
    expect(run(rebuild)).toMatchObject({ status: 1, stdout: 'DAMAGED: data/a/bad\n' });
    expect(readFileSync(`${OUT}/settings.bin`, 'utf8')).toBe('users');
  },
);
