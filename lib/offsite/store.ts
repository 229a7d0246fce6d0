import { createHash } from 'node:crypto';
import { damagedPoint, type PointFile } from '@/lib/restore-points/manifest';
import { sha256 } from '@/lib/sha256';

export type Content = AsyncIterable<Buffer>;

/** A directory on a host, or a prefix in a bucket. Paths are relative to it. Calls take many files, because a round trip for each is slow. */
export interface Store {
  /** Returns the size of every file below a directory, by path. A missing directory is empty. */
  list(directory: string): Promise<Map<string, number>>;
  /** Yields the content of the files, one after the other. Throws RESTORE-POINT-DAMAGED for a missing file. */
  read(files: Pick<PointFile, 'path' | 'bytes'>[]): Content;
  /** Stores what `read` yields. A file appears only when it is complete and has the right hash. */
  write(files: PointFile[], content: Content): Promise<void>;
  /** Reads the stored files again, and returns those whose hash is wrong. */
  findDamaged(files: PointFile[]): Promise<PointFile[]>;
  remove(paths: string[]): Promise<void>;
  /** Frees what interrupted uploads left below a directory, where `list` does not show it. */
  abortUploads?(directory: string): Promise<void>;
}

export interface Piece {
  file: PointFile;
  data: Buffer;
  /** Counts from 1 within the file. */
  number: number;
  isLast: boolean;
}

/** Cuts content into files, and files into pieces. Throws RESTORE-POINT-DAMAGED instead of yielding the last piece of a file whose hash is wrong. */
export async function* piecesOf(
  files: PointFile[],
  content: Content,
  pieceBytes: (file: PointFile) => number,
): AsyncGenerator<Piece> {
  const source = content[Symbol.asyncIterator]();
  let rest: Buffer = Buffer.alloc(0);
  const take = async (bytes: number, path: string): Promise<Buffer> => {
    const data = Buffer.allocUnsafe(bytes);
    for (let filled = 0; filled < bytes; ) {
      if (rest.length === 0) {
        const next = await source.next();
        if (next.done) throw damagedPoint(`${path}: too short`);
        rest = next.value;
      }
      const copied = rest.copy(data, filled);
      rest = rest.subarray(copied);
      filled += copied;
    }
    return data;
  };
  try {
    for (const file of files) {
      const hash = createHash('sha256');
      for (let left = file.bytes, number = 1; left > 0 || number === 1; number++) {
        const data = await take(Math.min(left, pieceBytes(file)), file.path);
        hash.update(data);
        left -= data.length;
        if (left === 0 && hash.digest('hex') !== file.sha256)
          throw damagedPoint(`${file.path}: SHA-256 differs`);
        yield { file, data, number, isLast: left === 0 };
      }
    }
  } finally {
    await source.return?.();
  }
}

const BATCH_FILES = 200;
const BATCH_BYTES = 1024 ** 3;

/** Splits files into groups that are small enough for one command and one deadline. */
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

/** Returns how long moving this many bytes may take, in ms. It allows for a link of 100 kB/s. */
export const deadlineFor = (bytes: number): number => Math.min(120_000 + Math.ceil(bytes / 100), 2 ** 31 - 1);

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
