import { AppError, isAppError } from '@/lib/errors';
import type { PointFile } from '@/lib/restore-points/manifest';
import { copiesIn, fileListPath, filesDir, manifestPath, objectPath, pointsDir } from './layout';
import { type Point, readCopy } from './read-copy';
import { batchesOf, type Store, totalBytes, writeWhole } from './store';
import { type Transfer, transfer } from './transfer';

export const notVerified = (files: PointFile[]): AppError =>
  new AppError('OFFSITE-VERIFY', {
    en: 'Files that Deck wrote to the off-site target were missing or damaged when Deck checked them.',
    zh: '从异地存储目标读回的数据与 Deck 写入的不一致。',
    seen: files
      .slice(0, 10)
      .map(({ path }) => path)
      .join('\n'),
    remedy: {
      en: 'Check the off-site storage and any proxy between Deck and that storage. Then try again.',
      zh: '请检查异地存储，以及 Deck 与该存储之间的代理服务器，然后重试。',
    },
  });

/** Returns the hashes of the files that were verified for the policy's latest copy. */
async function verifiedBefore(target: Store, policyId: string): Promise<Set<string>> {
  const listing = await target.list(pointsDir(policyId));
  const latest = copiesIn(listing).findLast(({ isComplete }) => isComplete);
  try {
    return new Set(latest ? (await readCopy(target, listing, latest)).files.map(({ sha256 }) => sha256) : []);
  } catch (error) {
    if (isAppError(error) && error.code.startsWith('RESTORE-POINT-')) return new Set();
    throw error;
  }
}

async function writeVerified(target: Store, path: string, data: Buffer): Promise<void> {
  const damaged = await target.findDamaged([await writeWhole(target, path, data)]);
  if (damaged.length === 0) return;
  await target.remove([path]);
  throw notVerified(damaged);
}

interface Options {
  /** Also verifies the files uploaded by earlier copies, and replaces damaged ones. */
  verifyAll: boolean;
  onProgress(doneBytes: number, totalBytes: number): void;
}

/** Copies a restore point to a target and verifies it there. Files that the target has are not sent again, so a retry resumes. */
export async function uploadPoint(
  local: Store,
  point: Point,
  target: Store,
  { verifyAll, onProgress }: Options,
): Promise<{ sentBytes: number; repairedFiles: number }> {
  const key = { policyId: point.manifest.policy.id, pointId: point.manifest.id };
  const trusted = verifyAll ? new Set<string>() : await verifiedBefore(target, key.policyId);
  const stored = await target.list(filesDir(key.policyId));
  const distinct = [...new Map(point.files.map((file) => [file.sha256, file])).values()];
  const isStored = ({ path, bytes }: Transfer): boolean => stored.get(path) === bytes;
  const pending = distinct
    .map((file): Transfer => ({ ...file, from: file.path, path: objectPath(key.policyId, file.sha256) }))
    .filter((file) => !isStored(file) || !trusted.has(file.sha256));
  await writeVerified(target, fileListPath(key), point.fileListText);
  const total = totalBytes(pending);
  const result = { sentBytes: 0, repairedFiles: 0 };
  let done = 0;
  for (const batch of batchesOf(pending)) {
    const end = done + totalBytes(batch);
    const onBytes = (bytes: number): void => {
      result.sentBytes += bytes;
      done = Math.min(done + bytes, end);
      onProgress(done, total);
    };
    await transfer(
      local,
      target,
      batch.filter((file) => !isStored(file)),
      onBytes,
    );
    const bad = new Set(await target.findDamaged(batch));
    const again = batch.filter((file) => bad.has(file));
    await transfer(local, target, again, onBytes);
    const damaged = await target.findDamaged(again);
    if (damaged.length > 0) throw notVerified(damaged);
    result.repairedFiles += again.length;
    done = end;
    onProgress(done, total);
  }
  await writeVerified(target, manifestPath(key), point.manifestText);
  return result;
}
