import 'server-only';
import { sources } from '@/lib/cluster/records/sources';
import { sha256 } from '@/lib/core/hashes/sha256';
import { singleton } from '@/lib/core/singleton';
import { withZip } from '@/lib/inventory/packages/zip-entries';

/** Larger files are compared by size in a review; a run compares every hash. */
export const HASHED_BYTES = 1024 * 1024;

/** The files of a package, by their paths below `server`. */
export type ShippedFiles = Map<string, { size: number; sha256?: string }>;

const SERVER = 'server/';
const last = () => singleton<{ sha256?: string; files?: ShippedFiles }>('shipped-files', () => ({}));

async function listZip(path: string): Promise<ShippedFiles> {
  return withZip(path, async ({ entries, head }) => {
    const files: ShippedFiles = new Map();
    for (const [name, entry] of entries) {
      if (!name.startsWith(SERVER)) continue;
      const size = entry.uncompressedSize;
      const hash = size <= HASHED_BYTES && { sha256: sha256(await head(entry, size)) };
      files.set(name.slice(SERVER.length), { size, ...hash });
    }
    return files;
  });
}

/** Returns the files of an uploaded package; undefined if Deck does not have its zip. */
export async function shippedFiles(packageId: string): Promise<ShippedFiles | undefined> {
  const file = await sources()
    .packageFile(packageId)
    .catch(() => undefined);
  if (!file) return undefined;
  if (last().sha256 === file.sha256) return last().files;
  const files = await listZip(file.path);
  Object.assign(last(), { sha256: file.sha256, files });
  return files;
}

/** Returns the content of small files of an uploaded package, by their paths below `server`. */
export async function shippedContent(packageId: string, paths: string[]): Promise<Map<string, Buffer>> {
  const file = await sources().packageFile(packageId);
  return withZip(file.path, async ({ entries, head }) => {
    const contents = new Map<string, Buffer>();
    for (const path of paths) {
      const entry = entries.get(SERVER + path);
      if (entry && entry.uncompressedSize <= HASHED_BYTES)
        contents.set(path, await head(entry, HASHED_BYTES));
    }
    return contents;
  });
}
