import { sha256 } from '@/lib/core/hashes/sha256';
import { CheckedFiles, objectsOf } from './checked-files';
import { isUnreadable, notVerified } from './errors';
import { copiesIn, fileListPath, filesDir, manifestPath, pointsDir } from './layout';
import { type Point, readCopy } from './read-copy';
import { batchesOf, type Listing, type Store, totalBytes, writeWhole } from './store';
import { type Transfer, transfer } from './transfer';

/** Returns the hashes of the files that were verified for an earlier copy. */
async function verifiedBefore(target: Store, listing: Listing, pointId?: string): Promise<Set<string>> {
  const base = copiesIn(listing).findLast(
    (copy) => copy.isComplete && copy.pointId === (pointId ?? copy.pointId),
  );
  try {
    return new Set(base ? (await readCopy(target, listing, base)).files.map(({ sha256 }) => sha256) : []);
  } catch (error) {
    if (isUnreadable(error)) return new Set();
    throw error;
  }
}

async function writeVerified(target: Store, listing: Listing, path: string, data: Buffer): Promise<void> {
  const file = { path, bytes: data.length, sha256: sha256(data) };
  // A bucket with a retention policy rejects even a write of the same content.
  if (listing.get(path) === file.bytes && (await target.findDamaged([file])).length === 0) return;
  if ((await target.findDamaged([await writeWhole(target, path, data)])).length === 0) return;
  await target.remove([path]);
  throw notVerified([file]);
}

interface Options {
  /** Also verifies the files uploaded by earlier copies, and replaces damaged ones. */
  verifyAll: boolean;
  /** The earlier copy whose files are not read again. The default is the latest. */
  basePointId?: string | undefined;
  /** Hashes of files that are known to be bad. They are read again in any case. */
  suspects?: Pick<Set<string>, 'has'>;
  /** Receives what was seen of the files, even if the upload fails. */
  reading?: CheckedFiles;
  onProgress(doneBytes: number, totalBytes: number): void;
}

/** Copies a restore point to a target and verifies it there. Files that the target has are not sent again, so a retry resumes. */
export async function uploadPoint(
  local: Store,
  point: Point,
  target: Store,
  { verifyAll, basePointId, suspects, reading = new CheckedFiles(), onProgress }: Options,
): Promise<{ sentBytes: number; repairedFiles: number }> {
  const key = { policyId: point.manifest.policy.id, pointId: point.manifest.id };
  const points = await target.list(pointsDir(key.policyId));
  const trusted = verifyAll ? new Set<string>() : await verifiedBefore(target, points, basePointId);
  const listing = await target.list(filesDir(key.policyId));
  const objects = objectsOf(key.policyId, point.files);
  const isCopied = points.has(manifestPath(key));
  const expected = objects.filter((file) => isCopied || listing.has(file.path) || trusted.has(file.sha256));
  const stored = new Set(await reading.checkListed(target, listing, expected));
  const pending = objects.filter(
    (file) => !stored.has(file) || !trusted.has(file.sha256) || suspects?.has(file.sha256),
  );
  await writeVerified(target, points, fileListPath(key), point.fileListText);
  const total = totalBytes(pending);
  const result = { sentBytes: 0, repairedFiles: 0 };
  let done = 0;
  for (const batch of batchesOf(pending)) {
    const end = done + totalBytes(batch);
    const send = (files: Transfer[]): Promise<void> =>
      transfer(local, target, files, (bytes) => {
        result.sentBytes += bytes;
        done = Math.min(done + bytes, end);
        onProgress(done, total);
      });
    const absent = batch.filter((file) => !stored.has(file));
    await send(absent);
    const again = await reading.verify(target, batch);
    await send(again);
    const damaged = await reading.verify(target, again);
    if (damaged.length > 0) throw notVerified(damaged);
    result.repairedFiles += new Set([...again, ...absent.filter(({ path }) => listing.has(path))]).size;
    done = end;
    onProgress(done, total);
  }
  await writeVerified(target, points, manifestPath(key), point.manifestText);
  return result;
}
