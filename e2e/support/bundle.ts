import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from './server.ts';

const made = new Map<string, Promise<string>>();

/**
 * Bundles the program and the Deck modules it uses into one file for `node --conditions=react-server`, and returns
 * that file. It starts much faster than a thousand separate files.
 */
export function bundled(entry: string): Promise<string> {
  const known = made.get(entry) ?? bundle(entry);
  made.set(entry, known);
  return known;
}

async function bundle(entry: string): Promise<string> {
  // Other processes bundle too, and pids are not unique across sandboxes.
  const name = `${path.basename(entry, '.ts')}-${randomUUID()}.mjs`;
  const outfile = path.join(root, 'node_modules/.cache/programs', name);
  await build({
    entryPoints: [path.join(root, entry)],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    conditions: ['react-server'],
    logLevel: 'warning',
  });
  process.once('exit', () => rmSync(outfile, { force: true }));
  return outfile;
}
