import { sha256 } from '@/lib/core/hashes/sha256';
import { FILE_LIST, MANIFEST_FILE } from '@/lib/table-backups/restore-points/layout';
import {
  damagedPoint,
  type Manifest,
  type PointFile,
  parseFileLine,
  parseManifest,
} from '@/lib/table-backups/restore-points/manifest';
import { type CopyKey, fileListPath, isPolicyId, manifestPath } from './layout';
import { type Listing, readWhole, type Store, totalBytes } from './store';

/** Anyone who can write to a target can put anything there, so sizes are limited and everything is checked. */
const MAX_BYTES = 256 * 1024 * 1024;

export interface Described {
  manifest: Manifest;
  manifestText: Buffer;
}

export interface Point extends Described {
  files: PointFile[];
  fileListText: Buffer;
}

/** Throws RESTORE-POINT-DAMAGED if the file is missing or too large. */
export async function readLimited(store: Store, listing: Listing, path: string): Promise<Buffer> {
  const bytes = listing.get(path);
  if (bytes === undefined) throw damagedPoint(`${path}: missing`);
  if (!(bytes <= MAX_BYTES)) throw damagedPoint(`${path}: larger than ${MAX_BYTES} bytes`);
  return readWhole(store, path, bytes);
}

async function manifestAt(
  store: Store,
  listing: Listing,
  path: string,
  expectedSha256?: string,
): Promise<Described> {
  const manifestText = await readLimited(store, listing, path);
  if (expectedSha256 && sha256(manifestText) !== expectedSha256)
    throw damagedPoint(`${path}: SHA-256 differs`);
  const manifest = parseManifest(manifestText.toString());
  if (!isPolicyId(manifest.policy.id)) throw damagedPoint(`${path}: invalid policy id`);
  return { manifest, manifestText };
}

const isPlainPath = (path: string): boolean =>
  path.length <= 1000 &&
  !/\p{Cc}|\.deck-part$/u.test(path) &&
  path.split('/').every((name) => !/^\.{0,2}$/.test(name));

async function withFiles(store: Store, listing: Listing, path: string, described: Described): Promise<Point> {
  const fileListText = await readLimited(store, listing, path);
  const expected = described.manifest.files;
  if (sha256(fileListText) !== expected.sha256) throw damagedPoint(`${path}: SHA-256 differs`);
  const files = fileListText.toString().split('\n').filter(Boolean).map(parseFileLine);
  const odd = files.find((file) => !isPlainPath(file.path));
  if (odd) throw damagedPoint(`${path}: invalid path ${JSON.stringify(odd.path.slice(0, 200))}`);
  const distinct = new Set(files.map((file) => file.path)).size;
  // The check for disk space relies on the totals.
  if (distinct !== files.length || distinct !== expected.count || totalBytes(files) !== expected.bytes)
    throw damagedPoint(`${path}: totals differ from the manifest`);
  return { ...described, files, fileListText };
}

/** Reads the manifest of a copy, given a listing of its directory. Throws RESTORE-POINT-DAMAGED and RESTORE-POINT-NEWER. */
export async function describeCopy(
  store: Store,
  listing: Listing,
  key: CopyKey,
  expectedSha256?: string,
): Promise<Described> {
  const path = manifestPath(key);
  const described = await manifestAt(store, listing, path, expectedSha256);
  const { id, policy, cluster, serverVersion, databases } = described.manifest;
  if (id !== key.pointId || policy.id !== key.policyId)
    throw damagedPoint(`${path}: belongs to another restore point`);
  const names = databases.flatMap((database) => [database.path, ...database.tables.map(({ name }) => name)]);
  if (
    [policy.name, cluster.id, cluster.name, serverVersion, ...names].some(
      (name) => name.length > 500 || /[\p{Cc}\p{Cs}]/u.test(name),
    )
  )
    throw damagedPoint(`${path}: invalid name`);
  return described;
}

/** Reads the manifest and the file list of a copy. Throws like `describeCopy`. */
export async function readCopy(
  store: Store,
  listing: Listing,
  key: CopyKey,
  expectedSha256?: string,
): Promise<Point> {
  return withFiles(
    store,
    listing,
    fileListPath(key),
    await describeCopy(store, listing, key, expectedSha256),
  );
}

/** Reads the manifest and the file list of a restore point on a node's host. Throws like `describeCopy`. */
export async function readLocalPoint(store: Store, expectedSha256: string): Promise<Point> {
  const listing = await store.list('.');
  return withFiles(
    store,
    listing,
    FILE_LIST,
    await manifestAt(store, listing, MANIFEST_FILE, expectedSha256),
  );
}
