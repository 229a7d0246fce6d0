import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { compareVersions } from '@/lib/core/lint/version';
import { parseLicence } from '@/lib/inventory/licences/parse';
import { inspectPackage } from '@/lib/inventory/packages/inspect';
import { buildFits, type PackageName, parsePackageName } from '@/lib/inventory/packages/name';
import { withZip } from '@/lib/inventory/packages/zip-entries';
import type { Files } from './command.mjs';

export interface Package extends PackageName {
  path: string;
  unpackedBytes: number;
  /** Only the report may depend on this. */
  simulated: boolean;
  licence: Buffer | undefined;
}

export interface Inputs {
  first: Package;
  newer: Package | undefined;
  /** The given licence, or else the first package's. */
  licence: Buffer;
}

async function readPackage(path: string, machine: string): Promise<Package> {
  const name = parsePackageName(path);
  const { arch, unpackedBytes } = await inspectPackage(path);
  if (arch !== machine)
    throw new Error(
      `${basename(path)} is built for ${arch}. Download the package for this machine's ${machine}.`,
    );
  return withZip(path, async ({ entries, head }) => {
    const read = async (file: string): Promise<Buffer | undefined> => {
      const entry = entries.get(`server/${file}`);
      return entry && head(entry, entry.uncompressedSize);
    };
    const simulated = Boolean((await read('dolphindb'))?.includes('(Deck simulator)'));
    return { ...name, path, unpackedBytes, simulated, licence: await read('dolphindb.lic') };
  });
}

/** Reads the user's files. Throws if a run with them on this processor cannot work. */
export async function readInputs(files: Omit<Files, 'report'>, machine: string): Promise<Inputs> {
  const first = await readPackage(files.first, machine);
  const newer = files.newer ? await readPackage(files.newer, machine) : undefined;
  if (newer && compareVersions(newer.version, first.version) <= 0)
    throw new Error(`${newer.version} is not newer than ${first.version}. Name the older package first.`);
  if (newer && !buildFits(first.variant ?? '', { ...newer, variant: newer.variant ?? '' }))
    throw new Error('The packages are different builds. Use two standard, two ABI or two JIT packages.');
  const licence = files.licence ? readFileSync(files.licence) : first.licence;
  if (!licence) throw new Error('The package has no licence. Name a licence file after the package.');
  if (parseLicence(licence).expiration < new Date().toISOString().slice(0, 10))
    throw new Error('The licence has expired. Name a valid licence file after the package.');
  return { first, newer, licence };
}
