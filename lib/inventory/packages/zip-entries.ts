import type { Readable } from 'node:stream';
import { crc32 } from 'node:zlib';
import yauzl from 'yauzl';
import { isAppError } from '@/lib/core/errors/errors';
import { refusePackage } from './inspect-errors';

const MAX_ENTRIES = 100_000;
const MAX_BYTES = 20 * 2 ** 30;
const MAX_RATIO = 100;
const RATIO_FROM_BYTES = 500 * 2 ** 20;
const MAX_LINK_BYTES = 1024;
const UNIX = 3;
const TYPE_MASK = 0o170000;
const TYPES = { file: 0o100000, directory: 0o040000, link: 0o120000 };

/** The promise API of yauzl 3, which its published types lack. */
interface Zip {
  fileSize: number;
  eachEntry(): AsyncIterable<yauzl.Entry>;
  openReadStreamPromise(entry: yauzl.Entry): Promise<Readable>;
  close(): void;
}
const { openPromise } = yauzl as unknown as { openPromise(path: string, options: object): Promise<Zip> };

export interface ZipContents {
  /** Every file and link by its path. Directories are only implied by these paths. */
  entries: Map<string, yauzl.Entry>;
  unpackedBytes: number;
  /** Returns the first bytes of a file without unpacking the rest. */
  head(entry: yauzl.Entry, bytes: number): Promise<Buffer>;
  /** Unpacks every file in memory, and throws PACKAGE-DAMAGED if one differs from its checksum. */
  verify(): Promise<void>;
}

function unixType(entry: yauzl.Entry): number {
  return entry.versionMadeBy >> 8 === UNIX ? (entry.externalFileAttributes >>> 16) & TYPE_MASK : 0;
}

export const isLink = (entry: yauzl.Entry): boolean => unixType(entry) === TYPES.link;

/** Reads at most `bytes` and stops the decompression there. */
async function head(zip: Zip, entry: yauzl.Entry, bytes: number): Promise<Buffer> {
  const stream = await zip.openReadStreamPromise(entry);
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    chunks.push(chunk as Buffer);
    size += (chunk as Buffer).length;
    if (size >= bytes) break;
  }
  return Buffer.concat(chunks).subarray(0, bytes);
}

async function verify(zip: Zip, entries: Map<string, yauzl.Entry>): Promise<void> {
  for (const [path, entry] of entries) {
    let sum = 0;
    for await (const chunk of await zip.openReadStreamPromise(entry)) sum = crc32(chunk as Buffer, sum);
    if (sum !== entry.crc32) throw refusePackage('PACKAGE-DAMAGED', `${path}: bad CRC`);
  }
}

function checkEntry(entry: yauzl.Entry): void {
  const { fileName } = entry;
  if (entry.isEncrypted()) throw refusePackage('PACKAGE-ENCRYPTED', fileName);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters in a path are what is refused.
  if (/[\0-\x1F\x7F]/.test(fileName) || fileName.split('/').some((part) => part === '.' || part === '..')) {
    throw refusePackage('PACKAGE-UNSAFE-PATH', JSON.stringify(fileName));
  }
  const type = unixType(entry);
  if (type !== 0 && !Object.values(TYPES).includes(type))
    throw refusePackage('PACKAGE-UNSAFE-LINK', fileName);
}

/** A link target may have `..` only at its start. With this rule, no chain of links leaves the directory. */
function leadsInside(path: string, target: string): boolean {
  const steps = target.split('/');
  const climbs = steps.findIndex((step) => step !== '..' && step !== '.');
  const rest = climbs === -1 ? [] : steps.slice(climbs);
  const ups = steps.filter((step) => step === '..').length;
  return (
    target.length > 0 && !target.startsWith('/') && !rest.includes('..') && ups <= path.split('/').length - 1
  );
}

async function checkLinks(zip: Zip, entries: Map<string, yauzl.Entry>): Promise<void> {
  const links = new Set([...entries].filter(([, entry]) => isLink(entry)).map(([path]) => path));
  if (links.size === 0) return;
  for (const path of entries.keys()) {
    const parents = path.split('/').map((_, i, all) => all.slice(0, i).join('/'));
    if (parents.some((parent) => links.has(parent))) throw refusePackage('PACKAGE-UNSAFE-LINK', path);
  }
  for (const path of links) {
    const entry = entries.get(path);
    if (!entry || entry.uncompressedSize > MAX_LINK_BYTES) throw refusePackage('PACKAGE-UNSAFE-LINK', path);
    const target = (await head(zip, entry, MAX_LINK_BYTES)).toString('utf8');
    if (!leadsInside(path, target)) throw refusePackage('PACKAGE-UNSAFE-LINK', `${path} -> ${target}`);
  }
}

async function list(zip: Zip): Promise<{ entries: Map<string, yauzl.Entry>; unpackedBytes: number }> {
  const entries = new Map<string, yauzl.Entry>();
  let unpackedBytes = 0;
  let packedBytes = 0;
  let count = 0;
  for await (const entry of zip.eachEntry()) {
    checkEntry(entry);
    count += 1;
    unpackedBytes += entry.uncompressedSize;
    packedBytes += entry.compressedSize;
    const tooDense = unpackedBytes > RATIO_FROM_BYTES && unpackedBytes > MAX_RATIO * zip.fileSize;
    // More compressed bytes than the file's size means that entries share data.
    if (count > MAX_ENTRIES || unpackedBytes > MAX_BYTES || tooDense || packedBytes > zip.fileSize) {
      throw refusePackage('PACKAGE-BOMB', `${count} entries, ${unpackedBytes} bytes`);
    }
    if (entry.fileName.endsWith('/')) continue;
    if (entries.has(entry.fileName)) throw refusePackage('PACKAGE-UNSAFE-PATH', entry.fileName);
    entries.set(entry.fileName, entry);
  }
  return { entries, unpackedBytes };
}

function mapZipError(error: unknown): unknown {
  const message = error instanceof Error ? error.message : '';
  const isSystemError = typeof (error as { errno?: unknown } | null)?.errno === 'number';
  if (isSystemError && !/^Z_/.test(String((error as { code?: unknown }).code))) return error;
  if (isAppError(error)) return error;
  if (/relative path|absolute path|invalid characters in fileName/i.test(message))
    return refusePackage('PACKAGE-UNSAFE-PATH', message);
  return refusePackage('PACKAGE-DAMAGED', message);
}

/**
 * Opens an archive, checks every entry in its directory, and passes the contents to `work`. Throws PACKAGE-… for a
 * malicious or damaged archive.
 */
export async function withZip<T>(path: string, work: (contents: ZipContents) => Promise<T>): Promise<T> {
  let zip: Zip | undefined;
  try {
    zip = await openPromise(path, { lazyEntries: true, autoClose: false, strictFileNames: true });
    const opened = zip;
    const { entries, unpackedBytes } = await list(opened);
    await checkLinks(opened, entries);
    return await work({
      entries,
      unpackedBytes,
      head: (entry, bytes) => head(opened, entry, bytes),
      verify: () => verify(opened, entries),
    });
  } catch (error) {
    throw mapZipError(error);
  } finally {
    zip?.close();
  }
}
