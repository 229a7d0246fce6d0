import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { createGunzip } from 'node:zlib';
import { type Extract, extract } from 'tar-stream';
import { z } from 'zod';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { type ImageName, parseImageName } from './image-name';
import type { PackageArch } from './name';

/** An image's manifests and config take a few kilobytes; its layers are larger than this. */
const SMALL = 1_000_000;
const MAX_FILES = 2000;
/** An image has DolphinDB's files only inside its layers. */
const OF_PACKAGE = /(^|\/)dolphindb(\.(cfg|dos|lic))?$/;

const Manifest = z.array(z.object({ Config: z.string(), RepoTags: z.array(z.string()).nullish() })).min(1);
const Config = z.object({ architecture: z.string() });
const ARCHITECTURES: Record<string, PackageArch> = { amd64: 'x86_64', arm64: 'aarch64' };

/** Returns whether the file name indicates an image written by `docker save`. */
export const isSavedImage = (fileName: string): boolean => /\.(tar|tar\.gz|tgz)$/i.test(fileName);

async function entriesOf(path: string): Promise<Extract> {
  const file = await open(path, 'r');
  const start = await file.read(Buffer.alloc(2), 0, 2, 0).finally(() => file.close());
  const gunzip = start.buffer.readUInt16BE() === 0x1f8b ? [createGunzip()] : [];
  const entries = extract();
  // Reading the entries throws the error of any of these streams.
  pipeline([createReadStream(path), ...gunzip, entries as unknown as NodeJS.WritableStream], () => {});
  return entries;
}

/** Returns the small files of a tar archive by their names, without holding the large ones in memory. */
async function smallFiles(path: string): Promise<Map<string, Buffer>> {
  const found = new Map<string, Buffer>();
  for await (const entry of await entriesOf(path)) {
    const { name, size, type } = entry.header;
    if (type === 'file' && OF_PACKAGE.test(name)) throw repacked(name);
    if (type === 'file' && size <= SMALL) found.set(name, await buffer(entry));
    else entry.resume();
    if (found.size > MAX_FILES) throw new Error('too many files for an image');
  }
  return found;
}

function repacked(seen: string): AppError {
  return new AppError('IMAGE-FILE', {
    en: 'The file is a DolphinDB package that was repacked as a tar archive. Deck needs the original ZIP file.',
    zh: '该文件是重新打包为 tar 格式的 DolphinDB 安装包。Deck 需要原始的 ZIP 文件。',
    seen,
    remedy: {
      en: 'Upload the ZIP file as DolphinDB published it, such as DolphinDB_Linux64_V3.00.4.zip.',
      zh: '请上传 DolphinDB 官方发布的 ZIP 文件，例如 DolphinDB_Linux64_V3.00.4.zip。',
    },
  });
}

function noImage(seen: string): AppError {
  return new AppError('IMAGE-FILE', {
    en: 'The file is not an image exported with docker save.',
    zh: '该文件不是 docker save 导出的镜像。',
    seen: seen.slice(0, 300),
    remedy: {
      en: 'For a DolphinDB package, upload the original ZIP file. For an image, export it with docker save, giving its name and tag. For example: docker save -o dolphindb.tar dolphindb/dolphindb:v3.00.5',
      zh: '如果是 DolphinDB 安装包，请上传原始的 ZIP 文件。如果是镜像，请用 docker save 导出，并指定镜像名称和标签，例如：docker save -o dolphindb.tar dolphindb/dolphindb:v3.00.5',
    },
  });
}

interface ImageFacts extends ImageName {
  /** With the tag. */
  name: string;
  arch: PackageArch;
}

/** Inspects a saved image file, gzipped or not. Throws IMAGE-FILE, or IMAGE-NAME if its tag does not give the version. */
export async function inspectImage(path: string): Promise<ImageFacts> {
  try {
    const files = await smallFiles(path);
    if (!files.has('manifest.json')) throw noImage('the archive has no manifest.json');
    const read = (name: string) => JSON.parse(files.get(name)?.toString('utf8') ?? '');
    const [image] = Manifest.parse(read('manifest.json'));
    const name = image?.RepoTags?.[0];
    const arch = ARCHITECTURES[Config.parse(read(image?.Config ?? '')).architecture];
    if (!name || !arch)
      throw noImage(name ? 'neither amd64 nor arm64' : 'the image was saved by its ID, so it has no name');
    return { name, arch, ...parseImageName(name) };
  } catch (error) {
    if (isAppError(error)) throw error;
    const seen = error instanceof Error ? error.message : String(error);
    throw noImage(seen.startsWith('Invalid tar header') ? 'not a tar archive' : seen);
  }
}
