import 'server-only';
import { logger } from '@/lib/core/logger';
import { db } from '@/lib/platform/db/client';
import { noticingDamage, reportDamage } from '@/lib/table-backups/restore-points/examine';
import { type CheckedFiles, objectsOf } from './checked-files';
import { copiesOf, isLost } from './damage';
import { notVerified } from './errors';
import type { Folder } from './folder';
import { HostStore } from './host-store';
import type { Connector } from './open-store';
import { readLocalPoint } from './read-copy';
import type { Store } from './store';
import { type Transfer, transfer } from './transfer';
import { uploadPoint } from './upload';

/** Returns the files that are intact in a local restore point, and reports the others. */
export async function intactLocally(local: Store, pointId: string, objects: Transfer[]): Promise<Transfer[]> {
  const bad = await local.findDamaged(objects.map((file) => ({ ...file, path: file.from })));
  const files = bad.map(({ path }) => path);
  if (bad.length > 0)
    await reportDamage(pointId, {
      files,
      seen: files
        .slice(0, 10)
        .map((path) => `${path}: FAILED`)
        .join('\n'),
    });
  const hashes = new Set(bad.map(({ sha256 }) => sha256));
  return objects.filter(({ sha256 }) => !hashes.has(sha256));
}

/** Replaces the bad files in `reading`, and unreadable manifests, from the policy's local restore points. Returns the ids of those that it used. */
export async function repairFolder(
  store: Store,
  folder: Folder,
  reading: CheckedFiles,
  { connect, signal }: Connector,
): Promise<string[]> {
  const { policyId } = folder;
  const lost = new Set((await copiesOf(folder)).filter(isLost).map(({ pointId }) => pointId));
  const rows = await db().restorePoint.findMany({
    where: { policyId, status: { not: 'deleting' } },
    orderBy: { takenAt: 'desc' },
  });
  const used: string[] = [];
  for (const { id, hostId, path, manifestSha256 } of rows) {
    if (reading.bad.size === 0 && !lost.has(id)) continue;
    try {
      const local = new HostStore(await connect(hostId), path, signal);
      const point = await noticingDamage(id, () => readLocalPoint(local, manifestSha256));
      const wanted = objectsOf(policyId, point.files).filter(({ sha256 }) => reading.bad.has(sha256));
      const files = await intactLocally(local, id, wanted);
      await transfer(local, store, files, () => {});
      const damaged = await reading.verify(store, files);
      if (damaged.length > 0) throw notVerified(damaged);
      if (lost.has(id))
        await uploadPoint(local, point, store, { verifyAll: true, reading, onProgress: () => {} });
      if (files.length > 0 || lost.has(id)) used.push(id);
    } catch (err) {
      signal.throwIfAborted();
      logger().warn({ err, ...folder, pointId: id }, 'cannot repair off-site copies from a restore point');
    }
  }
  return used;
}
