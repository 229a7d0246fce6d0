import { FILE_LIST, MANIFEST_FILE } from '@/lib/table-backups/restore-points/layout';
import { PointId } from '@/lib/table-backups/restore-points/manifest';

/*
 * TARGET/
 *   files/POLICY-ID/SHA-256                    each distinct file, once
 *   points/POLICY-ID/POINT-ID/FILE_LIST        written first and deleted last
 *   points/POLICY-ID/POINT-ID/manifest.json    written last and deleted first; a copy without it is incomplete
 *
 * In an encrypted target, every name ends in ENCRYPTED_SUFFIX and the hashes in names are encrypted too.
 */

export const ENCRYPTED_SUFFIX = '.age';

export interface CopyKey {
  policyId: string;
  pointId: string;
}

export const filesDir = (policyId: string): string => `files/${policyId}`;
export const objectPath = (policyId: string, sha256: string): string => `${filesDir(policyId)}/${sha256}`;
export const pointsDir = (policyId: string): string => `points/${policyId}`;
export const manifestPath = ({ policyId, pointId }: CopyKey): string =>
  `${pointsDir(policyId)}/${pointId}/${MANIFEST_FILE}`;
export const fileListPath = ({ policyId, pointId }: CopyKey): string =>
  `${pointsDir(policyId)}/${pointId}/${FILE_LIST}`;

export const isPolicyId = (id: string): boolean => /^[\w-]{1,64}$/.test(id);

/** Returns the copies in a listing of `points`, oldest first. Names that Deck does not write are ignored. */
export function copiesIn(listing: Map<string, number>): (CopyKey & { isComplete: boolean })[] {
  const keys = new Map<string, CopyKey>();
  for (const path of listing.keys()) {
    const [, policyId = '', pointId = ''] = path.split('/');
    const key = { policyId, pointId };
    const isOwn = isPolicyId(policyId) && PointId.safeParse(pointId).success;
    if (isOwn && [manifestPath(key), fileListPath(key)].includes(path)) keys.set(manifestPath(key), key);
  }
  return [...keys]
    .map(([path, key]) => ({ ...key, isComplete: listing.has(path) }))
    .sort((a, b) => a.pointId.localeCompare(b.pointId));
}
