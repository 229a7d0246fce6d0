// The Node.js runtime of the release archive: an official build, or conda-forge's with its libraries.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import path from 'node:path';
import { installConda } from '../conda.mjs';
import { fail, run } from '../prepare.mjs';
import { SHIPPED_MAJOR as MAJOR } from '../shipped-node.mjs';
import { runtimeComponents } from './native-components.mjs';

/** The last version with security fixes. Raise it when the Node.js project publishes more. */
const PATCHED_VERSION = '24.24.0';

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

const compareVersions = new Intl.Collator('en', { numeric: true }).compare;

/**
 * Returns the version of `bin/node`, or nothing if it does not run.
 * @param {string} prefix
 */
const versionIn = (prefix) =>
  spawnSync(path.join(prefix, 'bin/node'), ['-p', 'process.versions.node'], {
    encoding: 'utf8',
  }).stdout?.trim() ?? '';

/**
 * Returns a library that `bin/node` needs, but that neither it nor every host has.
 * @param {string} prefix
 */
const foreignLibrary = (prefix) =>
  librariesOf(path.join(prefix, 'bin/node')).find(
    (file) => path.dirname(file) !== path.join(prefix, 'lib') && !SYSTEM_LIBRARY.test(path.basename(file)),
  );

/**
 * Returns the newest of the running Node.js, conda-forge's and the cached one. conda-forge's is installed each time,
 * because its libraries get fixes of their own.
 * @param {string} cache
 */
function newestRuntime(cache) {
  mkdirSync(cache, { recursive: true });
  const cached = readdirSync(cache)
    .filter((name) => name.startsWith('conda-forge-'))
    .map((name) => path.join(cache, name));
  const fresh = path.join(cache, `conda-forge-${MAJOR}-${Date.now()}`);
  const problem = installConda(`nodejs=${MAJOR}`, fresh);
  const running = path.resolve(process.execPath, '../..');
  const candidates = [running, fresh, ...cached]
    .filter((prefix) => versionIn(prefix).startsWith(`${MAJOR}.`))
    // A distribution's own build depends on that distribution's libraries.
    .filter((prefix) => prefix !== running || !foreignLibrary(prefix))
    .sort((a, b) => compareVersions(versionIn(b), versionIn(a)));
  const [newest] = candidates;
  if (!newest)
    return fail(
      `the archive needs a self-contained Node.js ${MAJOR}, but ${problem ?? 'the one from conda-forge does not run here'}. Download its Linux build and run \`npm run release -- --node FILE\`, or install micromamba.`,
    );
  if (problem)
    console.warn(`deck: could not look for a newer Node.js than ${versionIn(newest)}, because ${problem}.`);
  const kept = [running, candidates.find((prefix) => prefix !== running)];
  for (const prefix of [fresh, ...cached])
    if (!kept.includes(prefix)) rmSync(prefix, { recursive: true, force: true });
  return newest;
}

/** @param {string} version */
export function warnIfUnpatched(version) {
  if (compareVersions(version, PATCHED_VERSION) < 0)
    console.warn(
      `deck: warning: Node.js ${version} lacks the security fixes of ${PATCHED_VERSION}. Before you publish this release, download the newest ${MAJOR}.x Linux build from the Node.js project and run \`npm run release -- --node FILE\`.`,
    );
}

/**
 * Returns the directory that holds `bin/node`.
 * @param {string | undefined} given a directory, or an archive from the Node.js project
 * @param {string} cache
 */
export function findRuntime(given, cache) {
  if (given && !existsSync(given)) fail(`--node: ${given} does not exist.`);
  if (given && /\.tar(\.\w+)?$|\.tgz$/.test(given)) {
    const unpacked = path.join(cache, path.basename(given));
    rmSync(unpacked, { recursive: true, force: true });
    mkdirSync(unpacked, { recursive: true });
    run('tar', ['-xf', given, '-C', unpacked, '--strip-components=1']);
    return unpacked;
  }
  return given || newestRuntime(cache);
}

/**
 * Copies `node` and its bundled libraries. Returns its version and its SBOM entries.
 * @param {string} from
 * @param {string} target
 */
export function copyRuntime(from, target) {
  const prefix = realpathSync(from);
  const node = path.join(prefix, 'bin/node');
  const version = versionIn(prefix);
  if (!version.startsWith(`${MAJOR}.`))
    fail(`${node} must be Node.js ${MAJOR} for this machine, but is ${version || 'not runnable'}.`);
  const own = librariesOf(node).filter((file) => path.dirname(file) === path.join(prefix, 'lib'));
  const shipped = [node, ...own].map((file) => path.relative(prefix, file));
  for (const name of shipped) cpSync(realpathSync(path.join(prefix, name)), path.join(target, name));
  const foreign = foreignLibrary(target);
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
