// Bundles what runs outside Next. Files keep their paths from the checkout, so the code finds them in both.
import { cpSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from '../prepare.mjs';

/** @type {import('esbuild').BuildOptions} */
const shared = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node20.19',
  conditions: ['react-server'],
  outExtension: { '.js': '.mjs' },
  // libsql is native. No command handles Next requests.
  external: ['libsql', 'next', 'pg-native'],
  // Its main file hides its imports from bundlers.
  alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
  banner: {
    js: "import { createRequire as deckRequire } from 'node:module'; const require = deckRequire(import.meta.url);",
  },
  logLevel: 'error',
};

/** @param {string} dist */
export async function bundleCommandLine(dist) {
  await Promise.all([
    build({
      ...shared,
      entryPoints: ['lib/cli/main.ts'],
      outdir: path.join(dist, 'cli'),
      splitting: true,
    }),
    build({
      ...shared,
      entryPoints: [
        'server/database/migrate.mjs',
        'server/database/daily-backup.mjs',
        'server/database/stored-transport.mjs',
        'server/preload.mjs',
      ],
      outbase: root,
      outdir: dist,
    }),
  ]);
  for (const name of ['prisma/migrations', 'prisma/postgresql'])
    cpSync(path.join(root, name), path.join(dist, name), { recursive: true });
}
