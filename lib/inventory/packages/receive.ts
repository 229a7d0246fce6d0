import 'server-only';
import { createHash, randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir, readdir, rename, rm, statfs } from 'node:fs/promises';
import { Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { dataPath } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { limited } from '@/lib/core/http/body';
import { fetchFile, shareFile } from '@/lib/platform/db/shared-files';

export interface Received {
  path: string;
  sha256: string;
  sizeBytes: number;
}

/** Directory of uploaded packages inside the data directory. */
export function packagePath(...parts: string[]): string {
  return dataPath('packages', ...parts);
}

/** About ten times the size of DolphinDB's packages. */
const MAX_BYTES = 16e9;

/** Returns the maximum upload size in bytes, even if the sender does not declare a size. */
async function roomFor(expectedBytes = 0): Promise<number> {
  const { bavail, bsize } = await statfs(packagePath());
  const free = bavail * bsize;
  if (free > expectedBytes * 1.05) return Math.min(free / 1.05, MAX_BYTES);
  throw new AppError('PACKAGE-NO-SPACE', {
    en: 'Deck’s data directory has too little space for this package.',
    zh: 'Deck 数据目录的剩余空间不足以保存该安装包。',
    seen: `${free} < ${expectedBytes} bytes`,
  });
}

/** Writes an upload to a temporary file while hashing it, never holding it in memory; the file is gone when anything fails. Throws PACKAGE-NO-SPACE, PACKAGE-CUT and TOO-LARGE. */
export async function receiveFile(
  body: ReadableStream<Uint8Array>,
  expectedBytes: number | undefined,
): Promise<Received> {
  await mkdir(packagePath(), { recursive: true, mode: 0o700 });
  const room = await roomFor(expectedBytes);
  const path = packagePath(`upload-${randomUUID()}.part`);
  const hash = createHash('sha256');
  let sizeBytes = 0;
  const meter = new Transform({
    transform(chunk: Buffer, _encoding, next) {
      hash.update(chunk);
      sizeBytes += chunk.length;
      next(null, chunk);
    },
  });
  try {
    await pipeline(
      Readable.fromWeb(limited(body, room) as import('node:stream/web').ReadableStream),
      meter,
      createWriteStream(path, { mode: 0o600 }),
    );
    if (expectedBytes !== undefined && sizeBytes !== expectedBytes) {
      throw new AppError('PACKAGE-CUT', {
        en: 'The upload was interrupted.',
        zh: '上传中断，文件不完整。',
        seen: `${sizeBytes} / ${expectedBytes}`,
      });
    }
    return { path, sha256: hash.digest('hex'), sizeBytes };
  } catch (error) {
    await rm(path, { force: true });
    throw error;
  }
}

/** Removes partial uploads left by an earlier process. Run once at startup. */
export async function clearPartialUploads(): Promise<void> {
  const names = await readdir(packagePath()).catch(() => []);
  const half = names.filter((name) => /^upload-.*\.part$/.test(name));
  await Promise.all(half.map((name) => rm(packagePath(name), { force: true })));
}

/** Moves a received file to its final path, named by its hash. */
export async function keepFile(received: Received): Promise<string> {
  const path = packagePath(`${received.sha256}.zip`);
  await shareFile(received.sha256, received.path);
  await rename(received.path, path);
  return path;
}

/** Returns the path of an uploaded package. After a failover, it first fetches the file from the database. */
export async function uploadedFile(sha256: string): Promise<string> {
  const path = packagePath(`${sha256}.zip`);
  await fetchFile(sha256, path);
  return path;
}
