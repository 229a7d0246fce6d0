// npm run dist: builds `dist`, the server and the command line without sources or build tools (ADR 036).
// The npm package, the release archive and the container image all ship this directory.
import { rmSync } from 'node:fs';
import path from 'node:path';
import { buildWhenStale, checkNode, generateClient, installPackages, root } from './prepare.mjs';
import { writeInventory } from './release/inventory.mjs';
import { npmPackageComponents } from './release/npm-components.mjs';
import { removeSourceMaps } from './release/shipped-sources.mjs';

checkNode();
if (!process.argv.includes('--no-install')) installPackages();
generateClient();
buildWhenStale({ standalone: true });

// Imported late, because these need esbuild, which a fresh clone has only just installed.
const { bundleCommandLine } = await import('./release/bundle.mjs');
const { copyServer } = await import('./release/server.mjs');
const dist = path.join(root, 'dist');
rmSync(dist, { recursive: true, force: true });
copyServer(dist);
removeSourceMaps(dist);
await bundleCommandLine(dist);
writeInventory('npm', npmPackageComponents(dist), dist);
console.log(`deck: built ${dist}`);
