// The Node.js runtime of the release archive: an official build, or conda-forge's with its libraries.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { installConda } from '../conda.mjs';
import { fail, run } from '../prepare.mjs';
import { SHIPPED_MAJOR as MAJOR } from '../shipped-node.mjs';
import { runtimeComponents } from './native-components.mjs';

/** What every glibc system has. */
const SYSTEM_LIBRARY = /^(ld-linux.*|lib(c|m|dl|rt|pthread|util|resolv|gcc_s|stdc\+\+)\.so.*)$/;

/**
 * Returns the shared libraries that a binary loads, by the path at which the loader finds them.
 * @param {string} binary
 */
export const librariesOf = (binary) =>
  [...execFileSync('ldd', [binary], { encoding: 'utf8' }).matchAll(/(\/.+) \(0x/g)].map(([, file]) =>
    path.normalize(file),
  );

/**
 * Returns the directory that holds `bin/node`.
 * @param {string | undefined} given a directory, or an archive from the Node.js project
 * @param {string} cache
 */
export function findRuntime(given, cache) {
  if (given && !existsSync(given)) fail(`--node: ${given} does not exist.`);
  if (given && /\.tar(\.\w+)?$|\.tgz$/.test(given)) {
    const unpacked = path.join(cache, path.basename(given));
    mkdirSync(unpacked, { recursive: true });
    run('tar', ['-xf', given, '-C', unpacked, '--strip-components=1']);
    return unpacked;
  }
  if (given) return given;
  if (process.versions.node.startsWith(`${MAJOR}.`)) return path.resolve(process.execPath, '../..');
  const prefix = path.join(cache, `conda-forge-${MAJOR}`);
  if (existsSync(path.join(prefix, 'bin/node'))) return prefix;
  const problem = installConda(`nodejs=${MAJOR}`, prefix);
  if (problem)
    fail(
      `the archive needs Node.js ${MAJOR}, but ${problem}. Download its Linux build and run \`npm run release -- --node FILE\`, or install micromamba.`,
    );
  return prefix;
}

/**
 * Copies `node` and its bundled libraries. Returns its version and its SBOM entries.
 * @param {string} from
 * @param {string} target
 */
export function copyRuntime(from, target) {
  const prefix = realpathSync(from);
  const node = path.join(prefix, 'bin/node');
  const version = spawnSync(node, ['-p', 'process.versions.node'], { encoding: 'utf8' }).stdout?.trim();
  if (!version?.startsWith(`${MAJOR}.`))
    fail(`${node} must be Node.js ${MAJOR} for this machine, but is ${version || 'not runnable'}.`);
  const own = librariesOf(node).filter((file) => path.dirname(file) === path.join(prefix, 'lib'));
  const shipped = [node, ...own].map((file) => path.relative(prefix, file));
  for (const name of shipped) cpSync(realpathSync(path.join(prefix, name)), path.join(target, name));
  const foreign = librariesOf(path.join(target, 'bin/node')).find(
    (file) => !file.startsWith(target) && !SYSTEM_LIBRARY.test(path.basename(file)),
  );
  if (foreign)
    fail(`${node} needs ${foreign}, which other hosts may lack. Pass an official build with --node.`);
  return { version, components: runtimeComponents(prefix, shipped) };
}

/**
 * Returns the newest glibc symbol version that these binaries require, which is the oldest glibc they run on.
 * @param {string[]} binaries
 */
export function oldestGlibc(binaries) {
  const minors = binaries.flatMap((file) =>
    [...readFileSync(file, 'latin1').matchAll(/\0GLIBC_2\.(\d+)/g)].map(([, minor]) => Number(minor)),
  );
  return `2.${Math.max(...minors)}`;
}
