// @needs hosts=1

import { mkdtempSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { newAgeKey } from '@/lib/table-backups/offsite-storage/age-key';
import { scanTarget, summaryOf } from '@/lib/table-backups/offsite-storage/copies';
import { copiesOf, evidenceOf } from '@/lib/table-backups/offsite-storage/damage';
import { HostStore } from '@/lib/table-backups/offsite-storage/host-store';
import { fileListPath, manifestPath, objectPath } from '@/lib/table-backups/offsite-storage/layout';
import { testTarget, withConnector } from '@/lib/table-backups/offsite-storage/open-store';
import { readLocalPoint } from '@/lib/table-backups/offsite-storage/read-copy';
import { scrubFolder } from '@/lib/table-backups/offsite-storage/scrub';
import { writeWhole } from '@/lib/table-backups/offsite-storage/store';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { transfer } from '@/lib/table-backups/offsite-storage/transfer';
import { scrubDueCopies } from '@/lib/table-backups/policies/offsite-scrub';
import { examine, placeOf } from '@/lib/table-backups/restore-points/examine';
import { databaseFolder, FILE_LIST, MANIFEST_FILE, pointId } from '@/lib/table-backups/restore-points/layout';
import { getPoint } from '@/lib/table-backups/restore-points/store';
import { fakeS3 } from '@/lib/testing/fake-s3';
import { localContext, localHost } from '@/lib/testing/local-host';
import { writePoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { anna } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, short } from '@/lib/testing/ssh/sandbox';
import { policyInput } from '@/lib/testing/table-backups';
import { dirForFile } from '@/lib/testing/temp-dir';
import { withWorld } from '@/lib/testing/world';
import { pruneTarget, uploadCopy } from './copy-actions';
import { downloadCopy } from './fetch-action';

const scratch = dirForFile('deck-offsite-');
const { signal } = new AbortController();
const hostId = `host-${addresses[0]}`;
const policyId = 'p1';
const A = 'dfs://a';
const B = 'dfs://b';
const fileOf = (database: string) => `data/${databaseFolder(database)}/col`;
const inDays = (days: number) => new Date(Date.now() + days * 86_400_000);
let s3: Awaited<ReturnType<typeof fakeS3>>;
let clusterId: string;
let targetId: string;
let runId: string;

withWorld();
beforeEach(async () => {
  [s3, clusterId] = await Promise.all([fakeS3(), newCluster()]);
  targetId = await saveTarget({ name: 'vault', location: s3.location, secretKey: 'secret' }, anna);
  await db().backupPolicy.create({
    data: { ...policyInput(), selection: [], id: policyId, clusterId, createdBy: 'anna' },
  });
  runId = (
    await db().run.create({
      data: { clusterId, kind: 'offsite-copy', status: 'failed', plan: {}, requestedBy: 'anna' },
    })
  ).id;
});
afterEach(async () => {
  s3.close();
  await db().cluster.deleteMany();
  await db().offsiteTarget.deleteMany();
});

async function apply<T>(action: Action<T>, args: T): Promise<string> {
  const lines: string[] = [];
  await withConnector(signal, ({ connect }) =>
    action.apply({ ...localContext(lines), clusterId, runId, connect }, args),
  );
  return lines.join('\n');
}

/** Puts a restore point on the host. Each database has one file with the given content. */
async function backUp(day: number, a: string, b: string): Promise<string> {
  const written = writePoint(mkdtempSync(`${scratch}/`), day, { [fileOf(A)]: a, [fileOf(B)]: b }, policyId, [
    A,
    B,
  ]);
  const from = new HostStore(localHost(), written.dir, signal);
  const point = await readLocalPoint(from, written.manifestSha256);
  const path = `/opt/${clusterId}/points/${written.pointId}`;
  await withHost(hostId, async (conn) => {
    const to = new HostStore(conn, path, signal);
    await transfer(
      from,
      to,
      point.files.map((file) => ({ ...file, from: file.path })),
      () => {},
    );
    await writeWhole(to, FILE_LIST, point.fileListText);
    await writeWhole(to, MANIFEST_FILE, point.manifestText);
  });
  const place = { id: written.pointId, clusterId, policyId, hostId, path, nodeAlias: 'datanode1' };
  await db().restorePoint.create({ data: { ...summaryOf(point), ...place, newBytes: 0, createdBy: 'anna' } });
  return written.pointId;
}

const copy = (id: string) =>
  apply(uploadCopy, { target: { id: targetId }, pointId: id, hostId, verifyAll: false });
const copies = () => copiesOf({ targetId, policyId });
const damaged = async () => (await copies()).map((row) => evidenceOf(row).damage?.databases);
const dates = async () => (await copies()).map(({ checkedAt }) => checkedAt);
const corrupt = (content: string) =>
  s3.objects.set(objectPath(policyId, sha256(content)), Buffer.from(content.toUpperCase()));

async function fetchNewest(databases?: string[]) {
  const newest = await db().offsiteCopy.findFirstOrThrow({ orderBy: { takenAt: 'desc' } });
  const id = pointId(newest.takenAt.toISOString(), `${Math.random()}`);
  const place = { node: { hostId, alias: 'datanode1' }, root: `/opt/${clusterId}/fetched`, id, sizeBytes: 0 };
  const log = await apply(downloadCopy, { target: { id: targetId }, copy: newest, ...place, databases });
  // The check of local restore points must come to the same result.
  const point = await getPoint(clusterId, id);
  await withHost(hostId, (conn) => examine(conn, placeOf(point), { pointId: id }, short));
  const { status, damage } = await getPoint(clusterId, id);
  expect([status, damage?.databases]).toEqual([point.status, point.damage?.databases]);
  return { ...point, log };
}

test('a fetch finishes despite a bad file, marks every copy that lists it, and the next copy repairs them', async () => {
  await copy(await backUp(1, 'old', 'first'));
  await copy(await backUp(2, 'shared', 'first'));
  const [before] = await dates();
  corrupt('shared');
  expect(await copy(await backUp(3, 'shared', 'third'))).toMatch(
    /Read back and verified: 5 B.*\nThe other files/,
  );
  expect((await dates())[0]).toEqual(before);
  expect(await fetchNewest([B])).toMatchObject({ status: 'verified', databases: [{ path: B }] });
  expect(await fetchNewest()).toMatchObject({
    status: 'damaged',
    damage: { databases: [A], files: [fileOf(A)] },
  });
  expect(await damaged()).toEqual([[A], [A], undefined]);
  await expect(fetchNewest([A])).rejects.toThrow('RESTORE-POINT-DAMAGED');
  expect(await copy(await backUp(4, 'shared', 'third'))).toContain('replaced 1 damaged file');
  expect(await damaged()).toEqual([undefined, undefined, undefined, undefined]);
});

test('a copy reports deleted files, and marks the older copies that it does not make whole', async () => {
  await copy(await backUp(1, 'old', 'shared'));
  await copy(await backUp(2, 'new', 'shared'));
  for (const content of ['old', 'shared']) s3.objects.delete(objectPath(policyId, sha256(content)));
  const log = await copy(await backUp(3, 'new', 'shared'));
  expect(log).toContain('had lost 2 files');
  expect(log).toContain('Other off-site copies that are damaged: 1.');
  expect(await damaged()).toEqual([undefined, undefined, [A]]);
});

test('a scrub reads within its budget, and dates the copies with the start of a finished pass', async () => {
  await copy(await backUp(1, 'one', 'two'));
  await copy(await backUp(2, 'one', 'six'));
  await db().restorePoint.deleteMany();
  corrupt('six');
  const before = await dates();
  const start = inDays(1);
  for (const now of [start, inDays(2)]) await scrubFolder({ targetId, policyId }, now, () => 1);
  expect(await dates()).toEqual(before);
  await scrubFolder({ targetId, policyId }, inDays(3), () => 1);
  expect([await dates(), await damaged()]).toEqual([
    [start, start],
    [[B], undefined],
  ]);
  s3.objects.set(objectPath(policyId, sha256('six')), Buffer.from('six'));
  await scrubFolder({ targetId, policyId }, inDays(4), () => 0);
  expect(await damaged()).toEqual([undefined, undefined]);
});

test('the daily scrub repairs files and manifests from a restore point that has them intact', async () => {
  const first = await backUp(1, 'one', 'two');
  const second = await backUp(2, 'one', 'six');
  for (const id of [first, second]) await copy(id);
  corrupt('one');
  s3.objects.delete(objectPath(policyId, sha256('six')));
  s3.objects.delete(manifestPath({ policyId, pointId: first }));
  const stored = new Map(s3.objects);
  await scrubDueCopies(new Date());
  expect(s3.objects).toEqual(stored);
  await onHost(0, `printf ONE > ${(await getPoint(clusterId, second)).path}/${fileOf(A)}`);
  await scrubDueCopies(inDays(1));
  expect(await damaged()).toEqual([undefined, undefined]);
  expect(await getPoint(clusterId, second)).toMatchObject({ damage: { databases: [A] } });
  expect(await fetchNewest()).toMatchObject({ status: 'verified' });
});

test.each(['retention', 'a scan'])(
  '%s takes a lost manifest for damage, and the copy keeps its files',
  async (finder) => {
    const first = await backUp(1, 'one', 'two');
    const second = await backUp(2, 'six', 'ten');
    for (const id of [first, second]) await copy(id);
    const prune = () => apply(pruneTarget, { target: { id: targetId }, policyId, pointId: second });
    const contents = () =>
      ['one', 'two', 'six', 'ten'].filter((text) => s3.objects.has(objectPath(policyId, sha256(text))));
    s3.objects.delete(manifestPath({ policyId, pointId: first }));
    if (finder === 'a scan') await scanTarget({ id: targetId }, anna);
    else await prune();
    expect(await damaged()).toEqual([undefined, null]);
    // An interrupted upload makes retention look for unused files.
    s3.objects.set(fileListPath({ policyId, pointId: '20191231T000000Z-0000abcd' }), Buffer.from(''));
    s3.objects.set(objectPath(policyId, sha256('unused')), Buffer.from('unused'));
    await prune();
    expect([contents(), s3.objects.has(objectPath(policyId, sha256('unused')))]).toEqual([
      ['one', 'two', 'six', 'ten'],
      false,
    ]);
    await db().backupPolicy.updateMany({ data: { keepDaily: 1, keepWeekly: 0, keepMonthly: 0 } });
    await prune();
    expect([contents(), await damaged()]).toEqual([['six', 'ten'], [undefined]]);
  },
);

test('no good copy expires in favour of an unreadable one', async () => {
  const ids = [await backUp(1, 'one', 'two'), await backUp(2, 'six', 'two'), await backUp(3, 'ten', 'two')];
  for (const id of ids) await copy(id);
  await db().backupPolicy.updateMany({ data: { keepDaily: 2, keepWeekly: 0, keepMonthly: 0 } });
  s3.objects.set(fileListPath({ policyId, pointId: ids[1] }), Buffer.from('x'));
  await apply(pruneTarget, { target: { id: targetId }, policyId, pointId: ids[2] });
  expect(await damaged()).toEqual([undefined, null, undefined]);
});

test('a copy reports a bad local file on its restore point', async () => {
  const id = await backUp(1, 'one', 'two');
  await onHost(0, `printf TWO > ${(await getPoint(clusterId, id)).path}/${fileOf(B)}`);
  await expect(copy(id)).rejects.toThrow('RESTORE-POINT-DAMAGED');
  expect([(await getPoint(clusterId, id)).damage?.databases, await copies()]).toEqual([[B], []]);
});

test('a fetch names archived files as the cause, and works once they are restored', async () => {
  await copy(await backUp(1, 'one', 'two'));
  s3.classes.set(objectPath(policyId, sha256('one')), 'GLACIER');
  await expect(fetchNewest([A])).rejects.toThrow('OFFSITE-ARCHIVED');
  expect([(await fetchNewest()).log, await damaged()]).toEqual([
    expect.stringContaining('archive class'),
    [[A]],
  ]);
  s3.classes.clear();
  expect([(await fetchNewest()).status, await damaged()]).toEqual(['verified', [undefined]]);
});

test('an encrypted target shows no content or hash, and a new Deck reads it with the imported key', async () => {
  const encryptionKey = newAgeKey();
  const input = { name: 'vault', location: s3.location, secretKey: 'secret' };
  await saveTarget({ ...input, id: targetId, encryptionKey }, anna);
  await copy(await backUp(1, 'Quartz', 'Basalt'));
  expect([...s3.objects].join()).not.toMatch(new RegExp(`Quartz|nightly|${sha256('Quartz')}`));
  expect(
    JSON.stringify([await db().offsiteTarget.findMany(), await db().auditEntry.findMany()]),
  ).not.toContain(encryptionKey);
  for (const other of [null, newAgeKey()])
    await expect(saveTarget({ ...input, id: targetId, encryptionKey: other }, anna)).rejects.toThrow(
      'OFFSITE-ENCRYPTION-FIXED',
    );
  await db().offsiteTarget.deleteMany();
  targetId = await saveTarget(input, anna);
  const scanWith = async (key: string | null) => {
    await saveTarget({ ...input, id: targetId, encryptionKey: key }, anna);
    const { found, unreadable } = await scanTarget({ id: targetId }, anna);
    return unreadable[0]?.message.en ?? found;
  };
  await expect(scanWith(encryptionKey.slice(0, -1))).rejects.toThrow('OFFSITE-ENCRYPTION-KEY');
  expect(await scanWith(null)).toContain('holds encrypted copies');
  expect(await scanWith(newAgeKey())).toContain('does not decrypt');
  expect([await scanWith(encryptionKey), await dates()]).toEqual([1, [null]]);
  expect(await fetchNewest()).toMatchObject({ status: 'verified' });
  expect(await dates()).toEqual([expect.any(Date)]);
});

test('the target test pages through a listing, cleans up, and warns when deleting frees no space', async () => {
  const run = () => testTarget({ id: targetId, name: 'vault', location: s3.location }, anna);
  s3.quirks.intercept = (_method, { searchParams }) =>
    searchParams.has('continuation-token') ? { status: 400 } : undefined;
  await expect(run()).rejects.toThrow('OFFSITE-REJECTED');
  expect(s3.objects.size).toBe(0);
  Object.assign(s3.quirks, { intercept: undefined, versioned: true });
  expect(await run()).toMatchObject([{ en: expect.stringContaining('noncurrent versions') }]);
  s3.quirks.locked = () => true;
  expect(await run()).toMatchObject([{ en: expect.stringContaining('retention policy') }]);
});
