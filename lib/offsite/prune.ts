import { isAppError } from '@/lib/errors';
import { copiesIn, fileListPath, filesDir, manifestPath, pointsDir } from './layout';
import { readCopy } from './read-copy';
import type { Store } from './store';

const isObject = (name: string): boolean => /^[0-9a-f]{64}(\.deck-part)?$/.test(name);

export interface Pruned {
  /** Ids of the complete copies that are left. */
  kept: string[];
  removed: string[];
  freedBytes: number;
  /** A copy whose file list cannot be read. No file is deleted then, because it might need any of them. */
  unreadable?: string;
}

/**
 * Deletes the copies of a policy that `expiredOf` names, incomplete copies, and the files that no other copy needs.
 * No upload for the policy may run at the same time. A retry finishes an interrupted call.
 */
export async function pruneCopies(
  target: Store,
  policyId: string,
  expiredOf: (pointIds: string[]) => string[],
): Promise<Pruned> {
  const listing = await target.list(pointsDir(policyId));
  const copies = copiesIn(listing);
  const removed = expiredOf(copies.filter(({ isComplete }) => isComplete).map(({ pointId }) => pointId));
  const kept = copies.filter(({ pointId, isComplete }) => isComplete && !removed.includes(pointId));
  const leaving = copies.filter((copy) => !kept.includes(copy));
  const result = { kept: kept.map(({ pointId }) => pointId), removed, freedBytes: 0 };
  if (leaving.length === 0) return result;
  await target.remove(leaving.map(manifestPath));
  const needed = new Set<string>();
  for (const copy of kept) {
    try {
      for (const { sha256 } of (await readCopy(target, listing, copy)).files) needed.add(sha256);
    } catch (error) {
      if (isAppError(error) && error.code.startsWith('RESTORE-POINT-'))
        return { ...result, unreadable: copy.pointId };
      throw error;
    }
  }
  const dir = filesDir(policyId);
  const unused = [...(await target.list(dir))].filter(([path]) => {
    const name = path.slice(dir.length + 1);
    return isObject(name) && !needed.has(name);
  });
  await target.remove(unused.map(([path]) => path));
  await target.remove(leaving.map(fileListPath));
  return { ...result, freedBytes: unused.reduce((sum, [, bytes]) => sum + bytes, 0) };
}
