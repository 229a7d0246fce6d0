// SeaweedFS is the S3 server of the off-site tests. Debian has no package of it.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fail, root, run } from './prepare.mjs';

const CACHE = path.join(root, 'node_modules/.cache/seaweedfs');
const isOnPath = (/** @type {string} */ program) =>
  spawnSync('sh', ['-c', `command -v ${program}`]).status === 0;

/** Returns the `weed` program, or undefined if it is not installed. */
export function findWeed() {
  return isOnPath('weed') ? 'weed' : [path.join(CACHE, 'bin/weed')].find((file) => existsSync(file));
}

/** Installs it from conda-forge. This must happen before the tests, because the sandbox has no network. */
export function installSeaweedFs() {
  if (findWeed()) return;
  if (!isOnPath('micromamba'))
    fail(
      'the off-site tests need SeaweedFS. Put `weed` on the PATH, or install micromamba to fetch it from conda-forge.',
    );
  console.log('deck: installing SeaweedFS…');
  run('micromamba', [
    'create',
    '-y',
    '-q',
    '-p',
    CACHE,
    '--override-channels',
    '-c',
    'conda-forge',
    'seaweedfs',
  ]);
}
