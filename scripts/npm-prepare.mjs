// npm's `prepare` hook. It builds `dist` for `npm pack` and for an install from a git URL.
// npm also runs it after `npm install` in a checkout, which must not build anything.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, unlinkSync } from 'node:fs';
import path from 'node:path';
import { root } from './prepare.mjs';
import { withDependencies } from './release/packages.mjs';

const { INIT_CWD = root, npm_command: command, npm_config_global, npm_config_global_prefix } = process.env;
const isGlobal = npm_config_global === 'true';
const isCalledHere = `${realpathSync(INIT_CWD)}/`.startsWith(`${root}/`);
/** For a git URL npm first runs `npm install` in a temporary clone, and then calls this hook again. */
const isFirstPass = '_PACOTE_NO_PREPARE_' in process.env;
const isShipping =
  !isFirstPass && (!isCalledHere || isGlobal || ['pack', 'publish', 'link'].includes(command));

function build() {
  // The outer npm's install location must not apply to the build's own packages.
  const outer = /^npm_config_(global|location|prefix|local_prefix|omit|dry_run)$/i;
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !outer.test(name)));
  const hasTools = existsSync(path.join(root, 'node_modules/esbuild'));
  const args = [path.join(root, 'scripts/dist.mjs'), ...(hasTools ? ['--no-install'] : [])];
  // Standard output belongs to npm: `npm pack` prints the file name there.
  return spawnSync(process.execPath, args, { env, stdio: ['ignore', 2, 2] }).status ?? 1;
}

/**
 * With `npm install -g GIT-URL`, npm's first pass is global too. It replaces the target directory, dependencies
 * included, with a link to the temporary clone, which npm then deletes. This puts the directory back.
 */
function repairGlobalInstall() {
  const { name, dependencies } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
  const target = path.join(npm_config_global_prefix, 'lib/node_modules', name);
  if (!existsSync(target) || !lstatSync(target).isSymbolicLink() || realpathSync(target) !== root) return;
  unlinkSync(target);
  mkdirSync(target);
  for (const directory of withDependencies(Object.keys(dependencies), { optional: true }))
    cpSync(directory, path.join(target, path.relative(root, directory)), { recursive: true });
}

if (isShipping) {
  process.exitCode = build();
  if (isGlobal && path.basename(root).startsWith('git-clone')) repairGlobalInstall();
}
