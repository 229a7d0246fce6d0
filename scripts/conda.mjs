// Programs that Debian lacks come from conda-forge, through micromamba.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';

/** @param {string} program */
export const isOnPath = (program) => spawnSync('/bin/sh', ['-c', `command -v ${program}`]).status === 0;

/**
 * Installs a package into the directory `prefix`. Returns why it could not, or undefined.
 * @param {string} spec
 * @param {string} prefix
 */
export function installConda(spec, prefix) {
  if (!isOnPath('micromamba')) return 'micromamba is not installed';
  console.log(`deck: installing ${spec} from conda-forge…`);
  // A cached index would hide the newest version.
  const channel = ['--override-channels', '-c', 'conda-forge', '--repodata-ttl', '0'];
  const args = ['create', '-y', '-q', '-p', prefix, ...channel, spec];
  if (spawnSync('micromamba', args, { stdio: 'inherit' }).status === 0) return undefined;
  // A partial installation would count as a finished one.
  rmSync(prefix, { recursive: true, force: true });
  return `micromamba could not install ${spec}`;
}
