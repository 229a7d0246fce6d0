import { sha256 } from '@/lib/core/hashes/sha256';
import { FILE_LIST, MANIFEST_FILE } from '@/lib/table-backups/restore-points/layout';
import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
import { CheckedFiles, objectsOf } from './checked-files';
import { isUnreadable } from './errors';
import { filesDir, objectPath } from './layout';
import type { Point } from './read-copy';
import { batchesOf, type Store, totalBytes, writeWhole } from './store';
import { transfer } from './transfer';

/** Returns a restore point with only these databases and the users, with a manifest and a file list to match. */
export function narrowPoint(point: Point, paths: string[] | undefined): Point {
  const databases = point.manifest.databases.filter(({ path }) => paths?.includes(path) ?? true);
  if (databases.length === point.manifest.databases.length) return point;
  const files = point.files.filter(
    ({ path }) =>
      path === point.manifest.settingsFile || databases.some(({ dir }) => path.startsWith(`${dir}/`)),
  );
  const fileListText = Buffer.from(
    files.map((file) => `${file.sha256}\t${file.bytes}\t${file.path}\n`).join(''),
  );
  const totals = { count: files.length, bytes: totalBytes(files), sha256: sha256(fileListText) };
  const manifest = { ...point.manifest, databases, files: totals };
  return { manifest, manifestText: Buffer.from(JSON.stringify(manifest)), files, fileListText };
}

/**
 * Rebuilds a restore point from its off-site copy. Every file is checked against its hash, and a retry keeps the good
 * ones. Returns the files that it had to leave out; `reading` has the reasons.
 */
export async function downloadPoint(
  target: Store,
  point: Point,
  local: Store,
  onProgress: (doneBytes: number, totalBytes: number) => void,
  reading = new CheckedFiles(),
): Promise<PointFile[]> {
  const policyId = point.manifest.policy.id;
  const present = await local.list('.');
  const stale = new Set(await local.findDamaged(point.files.filter(({ path }) => present.has(path))));
  await local.remove([...stale].map(({ path }) => path));
  const wanted = point.files.filter((file) => !present.has(file.path) || stale.has(file));
  await reading.checkListed(target, await target.list(filesDir(policyId)), objectsOf(policyId, wanted));
  const total = point.manifest.files.bytes;
  let done = total - totalBytes(wanted);
  const fetchGood = async (batch: PointFile[]): Promise<void> => {
    const files = batch
      .filter((file) => !reading.bad.has(file.sha256))
      .map((file) => ({ ...file, from: objectPath(policyId, file.sha256) }));
    let received = 0;
    await transfer(target, local, files, (bytes) => {
      received += bytes;
      onProgress(done + received, total);
    });
    reading.noteGood(files);
  };
  for (const batch of batchesOf(wanted)) {
    await fetchGood(batch).catch(async (error: unknown) => {
      if (!isUnreadable(error)) throw error;
      const unknown = batch.filter((file) => !reading.bad.has(file.sha256));
      await reading.verify(target, objectsOf(policyId, unknown));
      await fetchGood(batch);
    });
    done += totalBytes(batch);
  }
  await writeWhole(local, FILE_LIST, point.fileListText);
  await writeWhole(local, MANIFEST_FILE, point.manifestText);
  return wanted.filter((file) => reading.bad.has(file.sha256));
}
