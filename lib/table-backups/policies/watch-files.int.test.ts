// @needs hosts=0
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import { uploadCopy } from '@/lib/table-backups/offsite/copy-actions';
import { summaryOf } from '@/lib/table-backups/offsite-storage/copies';
import { withFolder } from '@/lib/table-backups/offsite-storage/folder';
import { manifestPath, objectPath } from '@/lib/table-backups/offsite-storage/layout';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { databaseFolder } from '@/lib/table-backups/restore-points/layout';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { verifyPointAction } from '@/lib/table-backups/scrub/verify-point';
import { fakeS3, s3Error } from '@/lib/testing/fake-s3';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { policyInput } from '@/lib/testing/table-backups';
import { dirForTest } from '@/lib/testing/temp-dir';
import { protectionOf } from './state';
import { watchBackupFiles } from './watch-files';

vi.mock('@/lib/inventory/hosts/check-hosts', () => ({
  withHost: (_: string, work: (conn: object) => unknown) => work(localHost()),
}));

const A = 'dfs://a';
const FILE = `data/${databaseFolder(A)}/col`;
const policyId = 'p1';
let s3: Awaited<ReturnType<typeof fakeS3>>;
let clusterId: string;
let targetId: string;
let directory: string;
let ctx: ReturnType<typeof localContext>;
let now = 0;

withDatabase();
beforeEach(async () => {
  await db().cluster.deleteMany();
  await db().offsiteTarget.deleteMany();
  [s3, clusterId] = await Promise.all([fakeS3(), newCluster()]);
  directory = `${dirForTest('deck-watch-')}/backups`;
  const target = { name: 'vault', location: s3.location, secretKey: 'secret' };
  targetId = await saveTarget({ ...target, encryptionKey: null, clusterIds: [clusterId] }, anna);
  const policy = { ...policyInput(), offsiteTargetId: targetId, id: policyId, clusterId, createdBy: 'anna' };
  await db().backupPolicy.create({ data: policy });
  const run = { clusterId, kind: 'offsite-copy', status: 'failed', plan: {}, requestedBy: 'anna' };
  ctx = { ...localContext(), clusterId, runId: (await db().run.create({ data: run })).id };
});
afterEach(() => s3.close());

/** Takes a backup whose one file has this content, and copies it off site. */
async function backUp(day: number, content: string) {
  const path = `${directory}/${policyId}/points/2020010${day}T000000Z-0000abcd`;
  const { manifest, pointId } = writePoint(path, day, { [FILE]: content }, policyId, [A]);
  const summary = summaryOf({ manifest, manifestText: Buffer.from(JSON.stringify(manifest)) });
  const place = { id: pointId, clusterId, policyId, hostId: 'h1', path, nodeAlias: 'n' };
  await db().restorePoint.create({ data: { ...summary, ...place, newBytes: 0, createdBy: 'anna' } });
  await uploadCopy.apply(ctx, { target: { id: targetId }, pointId, hostId: 'h1', verifyAll: false });
  return { pointId, path, hostId: 'h1' };
}

/** Returns the states of the restore points and of their copies two minutes later, oldest first. */
async function later(ms = 120_000): Promise<string[]> {
  now += ms;
  await watchBackupFiles(() => now);
  const copies = (await protectionOf(clusterId)).copies.map(({ damage, isUnreachable }) =>
    damage ? 'damaged' : isUnreachable ? 'unreachable' : 'verified',
  );
  return [(await pointsOf({ clusterId })).map(({ status }) => status), copies].map((all) =>
    all.reverse().join(),
  );
}

const WHOLE = ['verified,verified', 'verified,verified'];

test('a missing or shortened file of any restore point is noticed, until it is back with its content', async () => {
  const old = await backUp(1, 'one');
  const newest = await backUp(2, 'two');
  expect(await later()).toEqual(WHOLE);
  rmSync(`${old.path}/${FILE}`);
  expect(await later(1000)).toEqual(WHOLE);
  expect((await later())[0]).toBe('damaged,verified');
  writeFileSync(`${newest.path}/${FILE}`, '');
  writeFileSync(`${old.path}/${FILE}`, 'one');
  expect((await later())[0]).toBe('verified,damaged');
  writeFileSync(`${newest.path}/${FILE}`, 'TWO');
  expect((await later())[0]).toBe('verified,damaged');
});

test('an empty mount point is no damage, and Verify writes nothing to it', async () => {
  const old = await backUp(1, 'one');
  await backUp(2, 'two');
  renameSync(directory, `${directory}.away`);
  mkdirSync(directory);
  expect(await later()).toEqual(WHOLE);
  expect(await outcome(verifyPointAction.apply(ctx, old))).toBe('BACKUP-DIRECTORY-CHANGED');
  expect(readdirSync(directory)).toEqual([]);
  renameSync(`${directory}.away`, directory);
  expect(await later()).toEqual(WHOLE);
});

test('Verify makes a deleted restore point again from its off-site copy', async () => {
  const old = await backUp(1, 'one');
  await backUp(2, 'two');
  rmSync(old.path, { recursive: true });
  expect((await later())[0]).toBe('damaged,verified');
  s3.quirks.intercept = () => s3Error(403, 'AccessDenied');
  expect(await outcome(verifyPointAction.apply(ctx, old))).toBe('RESTORE-POINT-DAMAGED');
  s3.quirks.intercept = undefined;
  expect(await outcome(verifyPointAction.apply(ctx, old))).toBe('done');
  expect([existsSync(`${old.path}/${FILE}`), await later()]).toEqual([true, WHOLE]);
});

test('a lost object or manifest marks its off-site copy until it is back, also in a former target', async () => {
  await backUp(1, 'one');
  const newest = await backUp(2, 'two');
  const stored = new Map(s3.objects);
  expect(await later()).toEqual(WHOLE);
  s3.objects.delete(objectPath(policyId, sha256('one')));
  expect((await later())[1]).toBe('damaged,verified');
  await db().backupPolicy.updateMany({ data: { offsiteTargetId: null } });
  s3.objects.delete(manifestPath({ policyId, pointId: newest.pointId }));
  expect((await later())[1]).toBe('damaged,damaged');
  for (const [key, content] of stored) s3.objects.set(key, content);
  expect(await later()).toEqual(WHOLE);
});

test('a bucket that cannot be listed makes its copies unreachable, not damaged', async () => {
  await backUp(1, 'one');
  s3.quirks.intercept = () => s3Error(403, 'AccessDenied');
  expect((await later())[1]).toBe('unreachable');
  s3.quirks.intercept = undefined;
  expect((await later())[1]).toBe('verified');
});

test('an unchanged bucket costs two listings, a large one is listed less often, and one in use not at all', async () => {
  await backUp(1, 'one');
  await later();
  let requests = 0;
  s3.quirks.intercept = () => void requests++;
  await later();
  expect(requests).toBe(2);
  await withFolder({ targetId, policyId }, () => later());
  expect(requests).toBe(2);
  for (let at = 0; at < 13_000; at++) s3.objects.set(objectPath(policyId, `${at}`), Buffer.alloc(0));
  await later();
  requests = 0;
  await later();
  expect(requests).toBe(0);
});
