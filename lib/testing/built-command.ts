import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll } from 'vitest';
import { bundleCommandLine } from '@/scripts/release/bundle.mjs';

/** Bundles the `deck` command as it is shipped and returns its entry file. Call it at the top of a test file. */
export async function builtCommand(): Promise<string> {
  // Below node_modules, where the bundle finds libsql as it does when installed.
  mkdirSync('node_modules/.cache', { recursive: true });
  const installation = mkdtempSync(path.resolve('node_modules/.cache/deck-'));
  afterAll(() => rmSync(installation, { recursive: true, force: true }));
  const dist = path.join(installation, 'dist');
  await bundleCommandLine(dist);
  // Marks the installation as built. Serving needs Next's build, and is tested in e2e/release.
  writeFileSync(path.join(dist, 'server.js'), '');
  return path.join(dist, 'cli/main.mjs');
}
