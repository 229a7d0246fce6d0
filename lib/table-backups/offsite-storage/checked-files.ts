import pMap from 'p-map';
import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
import { objectPath } from './layout';
import { type Listing, type Store, totalBytes } from './store';
import type { Transfer } from './transfer';

/** In the reason for a file that is in an archive class. It is S3's error code. */
const ARCHIVED = 'InvalidObjectState';

/** Returns each distinct file once, with its path in a target. `from` is its path in the restore point. */
export const objectsOf = (policyId: string, files: PointFile[]): Transfer[] =>
  [...new Map(files.map((file) => [file.sha256, file])).values()].map((file) => ({
    ...file,
    from: file.path,
    path: objectPath(policyId, file.sha256),
  }));

/** What one piece of work has seen of a policy's files in a target, by hash. A later observation replaces an earlier one. */
export class CheckedFiles {
  readonly good = new Set<string>();
  /** With the reason. */
  readonly bad = new Map<string, string>();
  /** The size of the good files. */
  bytes = 0;
  /** A file was unreadable because it was in an archive class. */
  sawArchive = false;

  noteGood(files: PointFile[]): void {
    this.bytes += totalBytes(files);
    for (const { sha256 } of files) {
      this.good.add(sha256);
      this.bad.delete(sha256);
    }
  }

  noteBad(sha256: string, reason: string): void {
    this.good.delete(sha256);
    this.bad.set(sha256, reason);
    if (reason.includes(ARCHIVED)) this.sawArchive = true;
  }

  covers(files: PointFile[]): boolean {
    return files.every(({ sha256 }) => this.good.has(sha256) || this.bad.has(sha256));
  }

  /** Reads stored files, and returns the bad ones. */
  async verify<T extends PointFile>(store: Store, objects: T[]): Promise<T[]> {
    const reasons = new Map<string, string>();
    const damaged = new Set(await store.findDamaged(objects, reasons));
    this.noteGood(objects.filter((file) => !damaged.has(file)));
    for (const { sha256, path } of damaged)
      this.noteBad(sha256, reasons.get(sha256) ?? `${path}: SHA-256 differs`);
    return objects.filter((file) => damaged.has(file));
  }

  /** Finds the files that are missing, have the wrong size or are archived, without reading them. Returns the others. */
  async checkListed<T extends PointFile>(store: Store, listing: Listing, objects: T[]): Promise<T[]> {
    const faults = new Map<T, string>();
    for (const file of objects)
      if (listing.get(file.path) !== file.bytes)
        faults.set(file, listing.has(file.path) ? 'wrong size' : 'missing');
    const probe = async (file: T): Promise<void> => {
      if (!(await store.isArchived?.(file.path))) return;
      this.sawArchive = true;
      faults.set(file, `in an archive class (${ARCHIVED})`);
    };
    await pMap(
      objects.filter(({ path }) => listing.cold?.has(path)),
      probe,
      { concurrency: 8 },
    );
    for (const [{ sha256, path }, fault] of faults) this.noteBad(sha256, `${path}: ${fault}`);
    return objects.filter((file) => !faults.has(file));
  }
}
