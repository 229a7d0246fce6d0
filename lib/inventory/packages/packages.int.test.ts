// @needs hosts=0
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { uploadPackage } from '@/lib/operations/deploy/upload-package';
import { wireSources } from '@/lib/operations/shared/sources';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { layout, withBadChecksum, zipBytes } from '@/lib/testing/packages/zip';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { acceptUpload, deletePackage } from './packages';
import { clearPartialUploads, packagePath, receiveFile } from './receive';

const disk = vi.hoisted(() => ({ free: 1e9 }));
vi.mock('node:fs/promises', async (original) => ({
  ...(await original<typeof import('node:fs/promises')>()),
  statfs: async () => ({ bavail: disk.free, bsize: 1 }),
}));

const anna = { userName: 'anna' };
let zip: Buffer<ArrayBuffer>;

withDatabase();
beforeAll(async () => {
  zip = Buffer.from(await zipBytes(layout));
});

const upload = async (name: string, bytes = zip) =>
  acceptUpload(await receiveFile(new Blob([bytes]).stream(), bytes.length), name, anna);
const stored = (id: string) => db().package.findUniqueOrThrow({ where: { id } });

test('a package is stored under DolphinDB’s standard file name, whatever the upload was called', async () => {
  const id = await upload('x\ntouch /tmp/hacked\n#/dolphindb_linux64_v3.00.4 (1).zip');
  const { fileName } = await stored(id);
  expect(fileName).toBe('DolphinDB_Linux64_V3.00.4.zip');
  const { objectName } = await db().auditEntry.findFirstOrThrow({ where: { objectId: id } });
  expect(objectName).toBe(fileName);
  await deletePackage(id, anna);
});

test('a file shared by packages with identical contents is deleted only with the last of them', async () => {
  const first = await upload('DolphinDB_Linux64_V3.00.4.zip');
  const second = await upload('DolphinDB_Linux64_V3.00.4.1.zip');
  const file = packagePath(`${(await stored(first)).sha256}.zip`);
  await deletePackage(first, anna);
  expect(existsSync(file)).toBe(true);
  expect(await upload('DolphinDB_Linux64_V3.00.4.1.zip')).toBe(second);
  expect(existsSync(file)).toBe(true);
  await deletePackage(second, anna);
  expect(readdirSync(packagePath())).toEqual([]);
});

test('a zip with a bad checksum is rejected, and the good file can be uploaded next', async () => {
  const name = 'DolphinDB_Linux64_V3.00.3.zip';
  expect(await outcome(upload(name, withBadChecksum(zip, 'server/dolphindb.dos')))).toBe('PACKAGE-DAMAGED');
  expect(readdirSync(packagePath())).toEqual([]);
  await deletePackage(await upload(name), anna);
});

test('a stored zip with a bad checksum blocks the step that sends it, until the good file replaces it', async () => {
  const fileName = 'DolphinDB_Linux64_V3.00.3.zip';
  const bad = withBadChecksum(zip, 'server/dolphindb.dos');
  const id = await upload(fileName);
  rmSync(packagePath(`${sha256(zip)}.zip`));
  writeFileSync(packagePath(`${sha256(bad)}.zip`), bad);
  await db().package.update({ where: { id }, data: { sha256: sha256(bad) } });
  wireSources();
  const blockers = () => uploadPackage.preflight?.({} as never, { package: { id, fileName } } as never);
  expect(await blockers()).toMatchObject([{ rule: 'PACKAGE-DAMAGED', severity: 'error' }]);
  expect(await upload(fileName)).toBe(id);
  expect(await blockers()).toEqual([]);
  expect(readdirSync(packagePath())).toEqual([`${sha256(zip)}.zip`]);
  await deletePackage(id, anna);
});

test('startup cleanup removes partial uploads and keeps stored packages', async () => {
  await upload('DolphinDB_Linux64_V3.00.4.zip');
  const kept = readdirSync(packagePath());
  writeFileSync(packagePath('upload-1.part'), 'PK');
  await clearPartialUploads();
  expect(readdirSync(packagePath())).toEqual(kept);
});

test('an upload of unknown length is aborted before the disk fills, and leaves no file behind', async () => {
  const kept = readdirSync(packagePath());
  disk.free = 5e6;
  let sent = 0;
  const pull = (to: ReadableStreamDefaultController<Uint8Array>) =>
    ++sent > 100 ? to.close() : to.enqueue(new Uint8Array(1e6));
  expect(await outcome(receiveFile(new ReadableStream({ pull }), undefined))).toBe('TOO-LARGE');
  expect(sent).toBeLessThan(20);
  expect(readdirSync(packagePath())).toEqual(kept);
});
