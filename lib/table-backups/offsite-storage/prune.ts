import { isUnreadable } from './errors';
import { type CopyKey, copiesIn, fileListPath, filesDir, manifestPath, pointsDir } from './layout';
import { readCopy, readLimited } from './read-copy';
import type { Listing, Store } from './store';

const BATCH_FILES = 2000;

const isObject = (name: string): boolean => /^[0-9a-f]{64}(\.deck-part)?$/.test(name);

export interface Pruned {
  /** Ids of the copies that are left. */
  kept: string[];
  removed: string[];
  freedBytes: number;
  /** A copy whose file list cannot be read. No file is deleted then, because it might need any of them. */
  unreadable?: string;
  /** The storage did not let Deck delete everything that has expired. */
  isProtected?: true;
  /** The storage keeps what was deleted as old versions. */
  isVersioned?: true;
}

interface Index {
  /** The copies that were once complete. One that has lost its manifest is damaged, and still has to expire. */
  pointIds: string[];
  /** Called before any file of the removed copies goes. */
  onRemoved(pruned: Pruned): Promise<void>;
  onProgress?(deletedFiles: number, totalFiles: number): void;
}

/** Returns the hashes that a copy needs. Without a manifest, its file list is all that is left to go by. */
async function hashesOf(target: Store, listing: Listing, copy: CopyKey): Promise<string[]> {
  if (listing.has(manifestPath(copy)))
    return (await readCopy(target, listing, copy)).files.map(({ sha256 }) => sha256);
  if (!listing.has(fileListPath(copy))) return [];
  return (await readLimited(target, listing, fileListPath(copy))).toString().match(/^[0-9a-f]{64}/gm) ?? [];
}

/**
 * Deletes the copies of a policy that `expiredOf` names, incomplete copies, and the files that no other copy needs.
 * No upload for the policy may run at the same time. A retry finishes an interrupted call.
 */
export async function pruneCopies(
  target: Store,
  policyId: string,
  expiredOf: (pointIds: string[]) => string[],
  index?: Index,
): Promise<Pruned> {
  const result: Pruned = { kept: [], removed: [], freedBytes: 0 };
  const remove = async (paths: string[]): Promise<Set<string>> => {
    const { refused, isVersioned } = await target.remove(paths);
    if (refused.length > 0) result.isProtected = true;
    if (isVersioned) result.isVersioned = true;
    return new Set(refused);
  };
  const listing = await target.list(pointsDir(policyId));
  const copies = copiesIn(listing);
  const listed = copies.filter(({ isComplete }) => isComplete).map(({ pointId }) => pointId);
  const complete = [...new Set([...listed, ...(index?.pointIds ?? [])])].sort();
  const expired = expiredOf(complete);
  const refused = await remove(expired.map((pointId) => manifestPath({ policyId, pointId })));
  const kept = complete
    .map((pointId) => ({ policyId, pointId }))
    .filter((copy) => !expired.includes(copy.pointId) || refused.has(manifestPath(copy)));
  result.kept = kept.map(({ pointId }) => pointId);
  const leaving = copies.filter(({ pointId }) => !result.kept.includes(pointId));
  result.removed = expired.filter((id) => !result.kept.includes(id));
  await index?.onRemoved(result);
  if (leaving.length === 0) return result;
  const needed = new Set<string>();
  for (const copy of kept) {
    try {
      for (const sha256 of await hashesOf(target, listing, copy)) needed.add(sha256);
    } catch (error) {
      if (isUnreadable(error)) return { ...result, unreadable: copy.pointId };
      throw error;
    }
  }
  const dir = filesDir(policyId);
  const unused = [...(await target.list(dir))].filter(([path]) => {
    const name = path.slice(dir.length + 1);
    return isObject(name) && !needed.has(name);
  });
  const left = new Set<string>();
  for (let at = 0; at < unused.length; at += BATCH_FILES) {
    const batch = unused.slice(at, at + BATCH_FILES).map(([path]) => path);
    for (const path of await remove(batch)) left.add(path);
    index?.onProgress?.(at + batch.length, unused.length);
  }
  // The file list of an incomplete copy makes the next call try again.
  if (left.size === 0) await remove(leaving.map(fileListPath));
  if (result.isVersioned) return result;
  return {
    ...result,
    freedBytes: unused.reduce((sum, [path, bytes]) => sum + (left.has(path) ? 0 : bytes), 0),
  };
}
