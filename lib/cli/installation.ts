import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** This code is in `lib/cli` of a checkout, or bundled in `dist/cli`. */
const parent = fileURLToPath(new URL('..', import.meta.url));

/** True in a release archive, the image and the npm package; false when run from the sources. */
export const isBuilt = existsSync(path.join(parent, 'server.js'));

/** The directory that holds `prisma`: `dist`, or the checkout. */
export const appDir = path.resolve(parent, isBuilt ? '.' : '..');

/** The directory that an upgrade replaces. */
export const installDir = isBuilt ? path.dirname(appDir) : appDir;
