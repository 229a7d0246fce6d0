import { mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from './server.ts';

const made = new Map<string, Promise<string>>();

/**
 * Bundles the program and the Deck modules it uses for `node --conditions=react-server`, and returns
 * its main file. It starts much faster than a thousand separate files.
 */
export function bundled(entry: string): Promise<string> {
  const known = made.get(entry) ?? bundle(entry);
  made.set(entry, known);
  return known;
}

async function bundle(entry: string): Promise<string> {
  // The command line expects the checkout two folders up.
  const outdir = mkdtempSync(path.join(root, 'node_modules/.program-'));
  process.once('exit', () => rmSync(outdir, { recursive: true, force: true }));
  await build({
    entryPoints: [path.join(root, entry)],
    outdir,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    // In a single file, every command would load the packages of all commands.
    splitting: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    conditions: ['react-server'],
    logLevel: 'warning',
  });
  return path.join(outdir, `${path.basename(entry, '.ts')}.mjs`);
}
