import { execFileSync } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import path from 'node:path';

export const BASELINE = '7069c80';

/** Bundles the `deck` of the baseline commit in an empty directory, and returns its entry file. Needs the Git history. */
export function olderCommand(dir: string): string {
  const archive = path.join(dir, 'source.tar');
  execFileSync('git', ['archive', '--output', archive, BASELINE]);
  execFileSync('tar', ['-xf', archive, '-C', dir]);
  symlinkSync(path.resolve('node_modules'), path.join(dir, 'node_modules'));
  const client = 'lib/platform/db/generated';
  cpSync(client, path.join(dir, client), { recursive: true });
  const script = "import('./scripts/release/bundle.mjs').then((m) => m.bundleCommandLine('dist'))";
  execFileSync(process.execPath, ['-e', script], { cwd: dir });
  return path.join(dir, 'dist/cli/main.mjs');
}
