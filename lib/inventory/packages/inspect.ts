import { open } from 'node:fs/promises';
import { basename } from 'node:path';
import { refusePackage } from './inspect-errors';
import { requireIntact } from './intact';
import {
  type PackageArch,
  type PackageName,
  type PackageVariant,
  parsePackageName,
  windowsPackage,
} from './name';
import { withZip, type ZipContents } from './zip-entries';

const EXECUTABLE = 'server/dolphindb';
const REQUIRED = [
  EXECUTABLE,
  'server/clusterDemo/startController.sh',
  'server/clusterDemo/startAgent.sh',
  'server/clusterDemo/stopAllNode.sh',
];
const MACHINES: Record<number, PackageArch> = { 62: 'x86_64', 183: 'aarch64' };

export interface PackageFacts {
  /** From the file name; null if the name has none (the archive itself does not record it). */
  version: string | null;
  /** From the file name. */
  variant: PackageVariant | null;
  /** From the executable's header. */
  arch: PackageArch;
  fileCount: number;
  /** Size after unpacking, in bytes. */
  unpackedBytes: number;
}

async function checkBeginning(path: string): Promise<void> {
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(512), 0, 512, 0);
    const begin = buffer.subarray(0, bytesRead);
    if (bytesRead === 0) throw refusePackage('PACKAGE-EMPTY');
    if (/^\s*<(!doctype|html|\?xml|head)/i.test(begin.toString('latin1')))
      throw refusePackage('PACKAGE-HTML');
    if (!begin.subarray(0, 2).equals(Buffer.from('PK')))
      throw refusePackage('PACKAGE-NOT-ZIP', `begins with ${begin.subarray(0, 8).toString('hex')}`);
  } finally {
    await file.close();
  }
}

function checkLayout(paths: string[]): void {
  if (paths.includes('server/dolphindb.exe')) throw windowsPackage();
  const missing = REQUIRED.filter((path) => !paths.includes(path));
  if (missing.length === 0) return;
  const nested = paths.find((path) => path.endsWith(`/${EXECUTABLE}`));
  throw nested
    ? refusePackage('PACKAGE-NESTED', nested)
    : refusePackage('PACKAGE-LAYOUT', `missing: ${missing.join(', ')}`);
}

/** Returns the processor of a Linux binary from its first 64 bytes. */
export function elfArch(header: Buffer): PackageArch | undefined {
  const isElf64 =
    header.length === 64 &&
    header.toString('latin1', 0, 4) === '\x7fELF' &&
    header[4] === 2 &&
    header[5] === 1;
  return isElf64 ? MACHINES[header.readUInt16LE(18)] : undefined;
}

async function programmeArch({ entries, head }: ZipContents): Promise<PackageArch> {
  const entry = entries.get(EXECUTABLE);
  const header = entry ? await head(entry, 64) : Buffer.alloc(0);
  const arch = elfArch(header);
  if (!arch)
    throw refusePackage('PACKAGE-EXECUTABLE', `begins with ${header.subarray(0, 20).toString('hex')}`);
  return arch;
}

function nameOf(fileName: string): PackageName | undefined {
  try {
    return parsePackageName(fileName);
  } catch (error) {
    if ((error as { code?: string }).code === 'PACKAGE-NAME') return undefined;
    throw error;
  }
}

/** Validates a package from its zip directory, the executable's header and the checksums of its files. `fileName` is the original name, if the file is stored under another. Throws PACKAGE-…. */
export async function inspectPackage(zipPath: string, fileName = basename(zipPath)): Promise<PackageFacts> {
  const named = nameOf(fileName);
  await checkBeginning(zipPath);
  return withZip(zipPath, async (contents) => {
    const paths = [...contents.entries.keys()];
    checkLayout(paths);
    const arch = await programmeArch(contents);
    if (named && named.arch !== arch) throw refusePackage('PACKAGE-ARCH', `${fileName}: ${arch}`);
    await requireIntact(zipPath);
    return {
      version: named?.version ?? null,
      variant: named?.variant ?? null,
      arch,
      fileCount: paths.length,
      unpackedBytes: contents.unpackedBytes,
    };
  });
}
