import { FILE_LIST, MANIFEST_FILE } from '@/lib/restore-points/layout';
import { objectPath } from './layout';
import type { Point } from './read-copy';
import { type Store, totalBytes, writeWhole } from './store';
import { transfer } from './transfer';

/** Rebuilds a restore point from its off-site copy. Every file is checked against its hash, and a retry keeps the good ones. */
export async function downloadPoint(
  target: Store,
  point: Point,
  local: Store,
  onProgress: (doneBytes: number, totalBytes: number) => void,
): Promise<void> {
  const present = await local.list('.');
  const damaged = new Set(await local.findDamaged(point.files.filter(({ path }) => present.has(path))));
  const missing = point.files
    .filter((file) => !present.has(file.path) || damaged.has(file))
    .map((file) => ({ ...file, from: objectPath(point.manifest.policy.id, file.sha256) }));
  const total = point.manifest.files.bytes;
  let done = total - totalBytes(missing);
  await transfer(target, local, missing, (bytes) => {
    done += bytes;
    onProgress(done, total);
  });
  await writeWhole(local, FILE_LIST, point.fileListText);
  await writeWhole(local, MANIFEST_FILE, point.manifestText);
}
