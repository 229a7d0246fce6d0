// SBOM entries for native code: Node.js, the libraries that are copied with it, and what is compiled into libsql.
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fail, filesBelow } from '../prepare.mjs';
import { purlOf } from './sbom.mjs';

/** @typedef {import('./sbom.mjs').Component} Component */

/** Keys of `process.versions` that are not libraries, or are data of ICU. */
const NOT_LIBRARIES = ['node', 'modules', 'napi', 'cldr', 'tz', 'unicode'];
const FROM_NPM = ['acorn', 'amaro', 'undici'];
const PROJECT_NAMES = { ares: 'c-ares', uv: 'libuv' };
/** Where the name in the build option `node_shared_NAME` differs from the key. */
const OPTION_NAMES = { ares: 'cares', uv: 'libuv', llhttp: 'http_parser' };

/** @param {string} file */
const hashOf = (file) => ({
  alg: 'SHA-256',
  content: createHash('sha256').update(readFileSync(file)).digest('hex'),
});

/**
 * Returns the libraries that are compiled into Node.js, from its `process.versions` and `process.config`.
 * @param {{ versions: Record<string, string>, options: Record<string, unknown> }} build
 * @param {string} inside
 * @returns {Component[]}
 */
export function compiledIntoNode({ versions, options }, inside) {
  const isShared = (/** @type {string} */ key) =>
    key === 'icu'
      ? String(options.icu_gyp_path).endsWith('icu-system.gyp')
      : String(options[`node_shared_${OPTION_NAMES[key] ?? key}`]) === 'true';
  return Object.entries(versions)
    .filter(([key, version]) => version && !NOT_LIBRARIES.includes(key) && !isShared(key))
    .map(([key, version]) => {
      const name = PROJECT_NAMES[key] ?? key;
      const purl = purlOf(FROM_NPM.includes(key) ? 'npm' : 'generic', name, version);
      return { name, version, purl, delivery: 'embedded', inside };
    });
}

/**
 * @param {string} prefix
 * @param {string[]} shipped
 * @returns {Component[]}
 */
function condaPackages(prefix, shipped) {
  const meta = path.join(prefix, 'conda-meta');
  const records = readdirSync(meta)
    .filter((name) => name.endsWith('.json'))
    .map((name) => JSON.parse(readFileSync(path.join(meta, name), 'utf8')))
    .filter(({ files }) => files.some((/** @type {string} */ file) => shipped.includes(file)));
  // A record's channel can be the URL of a mirror.
  const purlOfRecord = ({ name, version, build, subdir, channel }) =>
    purlOf('conda', name, version, { build, subdir, channel: /conda-forge/.exec(channel)?.[0] ?? '' });
  return records.map((record) => {
    const needs = record.depends.map((/** @type {string} */ spec) => spec.split(' ')[0]);
    return {
      name: record.name,
      version: record.version,
      purl: purlOfRecord(record),
      delivery: 'copied',
      licence: record.license,
      licenceFiles: [
        ...filesBelow(path.join(record.extracted_package_dir, 'info/licenses')),
        ...filesBelow(path.join(prefix, 'share/licenses', record.name)),
      ],
      hash: record.sha256 && { alg: 'SHA-256', content: record.sha256 },
      files: shipped.filter((file) => record.files.includes(file)).map((file) => `runtime/${file}`),
      dependsOn: records.filter(({ name }) => needs.includes(name)).map(purlOfRecord),
    };
  });
}

/**
 * @param {string} prefix
 * @param {string} version
 * @returns {Component}
 */
function officialNode(prefix, version) {
  const licence = ['LICENSE', 'share/doc/nodejs/copyright']
    .map((name) => path.join(prefix, name))
    .find(existsSync);
  return {
    name: 'nodejs',
    version,
    purl: purlOf('generic', 'nodejs', version),
    delivery: 'copied',
    licence: 'MIT',
    licenceFiles: [licence ?? fail(`${prefix} has no LICENSE file of Node.js.`)],
    hash: hashOf(path.join(prefix, 'bin/node')),
    files: ['runtime/bin/node'],
  };
}

/**
 * Describes a library whose package is not known.
 * @param {string} file
 * @param {string} location
 * @returns {Component}
 */
function looseFile(file, location) {
  const name = path.basename(file);
  const hash = hashOf(file);
  const purl = purlOf('generic', name, undefined, { checksum: `sha256:${hash.content}` });
  return { type: 'file', name, purl, delivery: 'copied', hash, files: [location] };
}

/**
 * @param {string} prefix the directory that holds `bin/node`
 * @param {string[]} shipped files of the runtime, relative to `prefix`
 * @returns {Component[]}
 */
export function runtimeComponents(prefix, shipped) {
  const script = 'JSON.stringify({ versions: process.versions, options: process.config.variables })';
  const build = JSON.parse(execFileSync(path.join(prefix, 'bin/node'), ['-p', script], { encoding: 'utf8' }));
  const packages = existsSync(path.join(prefix, 'conda-meta'))
    ? condaPackages(prefix, shipped)
    : [officialNode(prefix, build.versions.node)];
  const loose = shipped
    .filter((file) => !packages.some(({ files }) => files?.includes(`runtime/${file}`)))
    .map((file) => looseFile(path.join(prefix, file), `runtime/${file}`));
  const node =
    packages.find(({ files }) => files?.includes('runtime/bin/node')) ??
    fail(`no package in ${prefix} owns bin/node.`);
  const cpe = `cpe:2.3:a:nodejs:node.js:${build.versions.node}:*:*:*:*:*:*:*`;
  return [
    { ...node, type: 'application', cpe, isDirect: true },
    ...packages.filter((each) => each !== node),
    ...loose,
    ...compiledIntoNode(build, node.purl),
  ];
}

/**
 * Returns SQLite, and the Rust crates whose source paths the compiler left in libsql's binary. Others leave no trace.
 * @param {string} binary
 * @param {string} inside
 * @returns {Component[]}
 */
export function compiledIntoLibsql(binary, inside) {
  const paths = readFileSync(binary, 'latin1').matchAll(
    /registry\/src\/[\w.-]+\/([\w-]+?)-(\d+\.\d+\.\d+[\w.+-]*)\//g,
  );
  const crates = [...paths].map(([, name, version]) => ({
    name,
    version,
    purl: purlOf('cargo', name, version),
  }));
  // Loaded late, because a fresh clone has only just installed it.
  const Database = createRequire(import.meta.url)('libsql');
  const database = new Database(':memory:');
  const [{ version }] = database.prepare('select sqlite_version() as version').all();
  database.close();
  const sqlite = {
    name: 'sqlite',
    version,
    purl: purlOf('generic', 'sqlite', version),
    cpe: `cpe:2.3:a:sqlite:sqlite:${version}:*:*:*:*:*:*:*`,
  };
  return [...crates, sqlite].map((each) => ({ ...each, delivery: 'embedded', inside }));
}

/** @param {string[]} args */
const dpkgQuery = (...args) => spawnSync('dpkg-query', args, { encoding: 'utf8' }).stdout ?? '';

/** @param {string} file */
function debianOwner(file) {
  // With a merged /usr, dpkg knows a file by only one of its paths.
  const real = realpathSync(file);
  return /^([a-z0-9][\w.+:-]*): \//m.exec(dpkgQuery('-S', file, real, real.replace(/^\/usr/, '')))?.[1];
}

/** @param {string} key */
const osRelease = (key) =>
  new RegExp(`^${key}="?([^"\\n]*)`, 'm').exec(readFileSync('/etc/os-release', 'utf8'))?.[1] ?? '';

/**
 * Returns the packages of the build machine that these libraries come from. Without dpkg, each file is listed by its hash.
 * @param {string[]} libraries absolute paths, which are the same in the image
 * @returns {Component[]}
 */
export function systemComponents(libraries) {
  const owned = libraries.map((file) => ({ file, owner: debianOwner(file) }));
  const owners = new Set(owned.flatMap(({ owner }) => owner ?? []));
  const fields = ['Package', 'Version', 'Architecture', 'source:Package'].map((field) => `\${${field}}`);
  const packages = [...owners].map((owner) => {
    const [name, version, arch, upstream] = dpkgQuery('-W', '-f', fields.join(' '), owner).split(' ');
    const distro = [osRelease('ID'), osRelease('VERSION_ID')].filter(Boolean).join('-');
    return {
      name,
      version,
      purl: purlOf('deb', `${osRelease('ID')}/${name}`, version, { arch, distro, upstream }),
      delivery: 'copied',
      licenceFiles: [`/usr/share/doc/${name}/copyright`].filter(existsSync),
      files: owned.filter((each) => each.owner === owner).map(({ file }) => file),
    };
  });
  return [...packages, ...owned.filter(({ owner }) => !owner).map(({ file }) => looseFile(file, file))];
}
