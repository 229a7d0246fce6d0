import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { DeployInput } from '@/lib/operations/deploy/plan';
import { sandboxEnv } from '@/lib/testing/ssh/sandbox';

export { sha256 };

/** The version that the sandbox's clusters are deployed with; empty outside it. */
export const sandboxVersion = process.env.SANDBOX_VERSION ?? '';

const built = new Map<string, string>();

/** Registers a file as the package with this id. */
export const keepPackage = (id: string, path: string) => built.set(id, path);

/** Builds the package of another version in the sandbox. */
export function buildPackage(version: string, ...how: string[]): void {
  const words = [sandboxEnv('SANDBOX_SH'), 'package', version, ...how];
  const lines = execFileSync('bash', words, { encoding: 'utf8' }).trim().split('\n');
  keepPackage(version, lines.at(-1) ?? '');
}

/** Returns the path of a version's zip: the sandbox's own, or one that was built. */
export function zipOf(version: string): string {
  const zip = built.get(version);
  if (zip) return zip;
  if (version !== sandboxVersion) throw new Error(`no package of ${version} was built`);
  return join(sandboxEnv('SANDBOX_PACKAGES'), `DolphinDB_Linux64_V${version}.zip`);
}

/** Returns the package of a version as planners take it; its id is the version. */
export function packageOf(version: string): DeployInput['package'] {
  const zip = zipOf(version);
  const bytes = readFileSync(zip);
  return {
    id: version,
    version,
    variant: '',
    arch: 'x86_64',
    fileName: basename(zip),
    sha256: sha256(bytes),
    sizeBytes: bytes.length,
    source: 'upload',
  };
}
