import { createHash } from 'node:crypto';
import { sha256 } from '@/lib/core/hashes/sha256';
import { damagedPoint, type PointFile } from '@/lib/table-backups/restore-points/manifest';

export type Content = AsyncIterable<Buffer>;

/** The size of each file, by path. `cold` names those in an archive class, which may or may not be readable. */
export type Listing = Map<string, number> & { cold?: Set<string> };

/** The hash of an encrypted file is not known before it is written. */
export type NewFile = Omit<PointFile, 'sha256'> & { sha256?: string };

export interface Removal {
  /** The files that the storage protects from deletion. */
  refused: string[];
  /** The storage keeps deleted files as old versions, so no space was freed. */
  isVersioned: boolean;
}

/** A directory on a host, or a prefix in a bucket. Paths are relative to it. Calls take many files, because a round trip for each is slow. */
export interface Store {
  /** Returns every file below a directory. A missing directory is empty. */
  list(directory: string, pageSize?: number): Promise<Listing>;
  /** Yields the content of the files, one after the other. Throws RESTORE-POINT-DAMAGED for a missing file, and OFFSITE-ARCHIVED. */
  read(files: NewFile[]): Content;
  /** Stores what `read` yields. A file appears only when it is complete and has the right hash. */
  write(files: NewFile[], content: Content): Promise<void>;
  /** Reads the stored files again, and returns those that are unreadable or have the wrong hash. It may add why to `reasons`, by hash. */
  findDamaged(files: PointFile[], reasons?: Map<string, string>): Promise<PointFile[]>;
  remove(paths: string[]): Promise<Removal>;
  /** Returns whether a file that is listed as cold cannot be read now. */
  isArchived?(path: string): Promise<boolean>;
  /** Frees what interrupted uploads left below a directory, where `list` does not show it. */
  abortUploads?(directory: string): Promise<void>;
}

/** Hands out content in pieces of any size, without copying where it can. */
export class ByteReader {
  private readonly source: AsyncIterator<Buffer>;
  private rest: Buffer = Buffer.alloc(0);

  constructor(content: Content) {
    this.source = content[Symbol.asyncIterator]();
  }

  private async takeUpTo(bytes: number, path: string): Promise<Buffer> {
    while (bytes > 0 && this.rest.length === 0) {
      const next = await this.source.next();
      if (next.done) throw damagedPoint(`${path}: too short`);
      this.rest = next.value;
    }
    const taken = this.rest.subarray(0, bytes);
    this.rest = this.rest.subarray(taken.length);
    return taken;
  }

  /** Throws RESTORE-POINT-DAMAGED for the file at `path` if the content ends first. */
  async take(bytes: number, path: string): Promise<Buffer> {
    const first = await this.takeUpTo(bytes, path);
    if (first.length === bytes) return first;
    const data = Buffer.allocUnsafe(bytes);
    for (let filled = first.copy(data); filled < bytes; )
      filled += (await this.takeUpTo(bytes - filled, path)).copy(data, filled);
    return data;
  }

  async close(): Promise<void> {
    await this.source.return?.();
  }
}

export interface Piece {
  file: NewFile;
  data: Buffer;
  /** Counts from 1 within the file. */
  number: number;
  isLast: boolean;
  /** The hash of the whole file, in its last piece. */
  sha256: string | undefined;
}

/** Cuts content into files, and files into pieces. Throws RESTORE-POINT-DAMAGED instead of yielding the last piece of a file whose hash is wrong. */
export async function* piecesOf(
  files: NewFile[],
  content: Content,
  pieceBytes: (file: NewFile) => number,
): AsyncGenerator<Piece> {
  const reader = new ByteReader(content);
  try {
    for (const file of files) {
      const hash = createHash('sha256');
      for (let left = file.bytes, number = 1; left > 0 || number === 1; number++) {
        const data = await reader.take(Math.min(left, pieceBytes(file)), file.path);
        hash.update(data);
        left -= data.length;
        const sum = left === 0 ? hash.digest('hex') : undefined;
        if (sum && file.sha256 !== undefined && sum !== file.sha256)
          throw damagedPoint(`${file.path}: SHA-256 differs`);
        yield { file, data, number, isLast: left === 0, sha256: sum };
      }
    }
  } finally {
    await reader.close();
  }
}

const BATCH_FILES = 200;
const BATCH_BYTES = 1024 ** 3;

/** Splits files into groups that are small enough for one command. */
export function* batchesOf<T extends { bytes: number }>(files: T[]): Generator<T[]> {
  let batch: T[] = [];
  let bytes = 0;
  for (const file of files) {
    batch.push(file);
    bytes += file.bytes;
    if (batch.length < BATCH_FILES && bytes < BATCH_BYTES) continue;
    yield batch;
    batch = [];
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}

export const totalBytes = (files: { bytes: number }[]): number =>
  files.reduce((sum, { bytes }) => sum + bytes, 0);

/** Returns the content of a small file. */
export async function readWhole(store: Store, path: string, bytes: number): Promise<Buffer> {
  const parts: Buffer[] = [];
  for await (const part of store.read([{ path, bytes }])) parts.push(part);
  return Buffer.concat(parts);
}

/** Stores a small file, and returns its description. */
export async function writeWhole(store: Store, path: string, data: Buffer): Promise<PointFile> {
  const file = { path, bytes: data.length, sha256: sha256(data) };
  async function* content(): Content {
    yield data;
  }
  await store.write([file], content());
  return file;
}
