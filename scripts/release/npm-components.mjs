// SBOM entries for npm packages, and for the packages that their publishers compiled into them.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../prepare.mjs';
import { findPackage, licenceFilesIn, manifestOf, withDependencies } from './packages.mjs';
import { purlOf } from './sbom.mjs';
import { compiledInto, shippedSources } from './shipped-sources.mjs';

/** @typedef {import('./sbom.mjs').Component} Component */

const PACKAGE_FOLDER = /^(?:node_modules\/(?:@[^/]+\/)?[^/.][^/]*\/)+/;
const IN_NEXT =
  /(?:^node_modules\/next|^webpack:\/\/next\/\.)\/(?:dist|src)\/compiled\/((?:@[^/]+\/)?[^/]+)\//;
/** pnpm's folders carry the version, so the source maps of a package built with it do too. */
const IN_PNPM = /\.pnpm\/((?:@[^/+]+\+)?[^/@]+)@(\d+\.\d+\.\d+[^/_(]*)/;
/** Folders among Next's copies that hold its own code. */
const NEXT_ITSELF = /^(next-|@next\/)/;

/** @param {string} project */
const lockedIn = (project) =>
  JSON.parse(readFileSync(path.join(project, 'package-lock.json'), 'utf8')).packages;

/** @param {string} directory */
function purlAt(directory) {
  const { name, version } = manifestOf(directory);
  return purlOf('npm', name, version);
}

/** @returns {string | undefined} */
const licenceOf = ({ license, licenses }) =>
  license?.type ?? license ?? licenses?.map((each) => each.type ?? each).join(' OR ');

/** @param {string} [integrity] */
const hashFrom = (integrity) =>
  integrity?.startsWith('sha512-')
    ? { alg: 'SHA-512', content: Buffer.from(integrity.slice('sha512-'.length), 'base64').toString('hex') }
    : undefined;

/**
 * Describes installed packages. The hash is that of the package's tarball.
 * @param {string} project
 * @param {string[]} directories
 * @param {Component['delivery']} delivery
 * @returns {Component[]}
 */
export function packageComponents(project, directories, delivery) {
  const locked = lockedIn(project);
  const own = { ...locked[''].dependencies, ...locked[''].devDependencies };
  return directories.map((directory) => {
    const manifest = manifestOf(directory);
    const { name, version, dependencies, optionalDependencies, peerDependencies } = manifest;
    const location = path.relative(project, directory);
    if (locked[location]?.version !== version)
      throw new Error(`${location} ${version} is not in package-lock.json. Run \`npm ci\`.`);
    return {
      name,
      version,
      purl: purlAt(directory),
      delivery,
      licence: licenceOf(manifest),
      licenceFiles: licenceFilesIn(directory),
      hash: hashFrom(locked[location].integrity),
      isDirect: location === `node_modules/${name}` && name in own,
      dependsOn: Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies })
        .flatMap((each) => findPackage(each, directory, project) ?? [])
        .map(purlAt),
    };
  });
}

/**
 * Describes a package's native builds, of which npm installs the one for the target system.
 * @param {string} project
 * @param {string} owner
 * @returns {Component[]}
 */
function nativeBuilds(project, owner) {
  const locked = lockedIn(project);
  const inside = purlAt(path.join(project, 'node_modules', owner));
  return Object.keys(locked[`node_modules/${owner}`].optionalDependencies).map((name) => {
    const { version, license, integrity } = locked[`node_modules/${name}`];
    const purl = purlOf('npm', name, version);
    return {
      name,
      version,
      purl,
      inside,
      delivery: 'installed',
      licence: license,
      hash: hashFrom(integrity),
      isOptional: true,
    };
  });
}

/**
 * Describes one of Next's copies of a package. Next removes the version from most of them.
 * @param {string} next
 * @param {string} folder
 * @returns {Component}
 */
function copyInNext(next, folder) {
  const directory = path.join(next, 'dist/compiled', folder);
  const manifest = existsSync(path.join(directory, 'package.json')) ? manifestOf(directory) : {};
  const name = (manifest.name ?? folder).replace(/(-experimental)?-builtin$/, '');
  // React's packages are released together, and only its code has the version.
  const react = `dist/compiled/react${folder.endsWith('-experimental') ? '-experimental' : ''}/cjs/react.production.js`;
  const version = /^react(-dom|-server-dom-\w+)?$/.test(name)
    ? /exports\.version = "(.+?)"/.exec(readFileSync(path.join(next, react), 'utf8'))?.[1]
    : manifest.version;
  const purl = purlOf('npm', name, version);
  return { name, version, purl, delivery: 'embedded', inside: purlAt(next), licence: licenceOf(manifest) };
}

/**
 * Returns the packages that the publisher compiled into one shipped file.
 * @param {string} project
 * @param {string} source
 * @returns {Component[]}
 */
function embeddedIn(project, source) {
  const owner = folderOf(project, source);
  return [source, ...compiledInto(path.join(project, source))].flatMap((each) => {
    const [, folder] = IN_NEXT.exec(each) ?? [];
    if (folder) return NEXT_ITSELF.test(folder) ? [] : [copyInNext(owner, folder)];
    const [, escaped, version] = IN_PNPM.exec(each) ?? [];
    if (!escaped) return [];
    const name = escaped.replace('+', '/');
    return [
      { name, version, purl: purlOf('npm', name, version), delivery: 'embedded', inside: purlAt(owner) },
    ];
  });
}

/**
 * Returns the directory of the installed package that a source belongs to.
 * @param {string} project
 * @param {string} source
 */
function folderOf(project, source) {
  const folder = PACKAGE_FOLDER.exec(source)?.[0];
  const directory = folder && path.resolve(project, folder);
  if (!directory || !existsSync(path.join(directory, 'package.json')))
    throw new Error(`${source} is shipped, but belongs to no installed package.`);
  return directory;
}

/**
 * Describes every npm package of which `dist` holds code.
 * @param {string} project
 * @param {string} dist
 */
export function distComponents(project, dist) {
  const { bundled, copied } = shippedSources(project, dist);
  const folders = (/** @type {string[]} */ sources) => [
    ...new Set(sources.map((each) => folderOf(project, each))),
  ];
  return [
    ...packageComponents(project, folders(copied), 'copied'),
    ...packageComponents(project, folders(bundled), 'bundled'),
    ...[...copied, ...bundled].flatMap((source) => embeddedIn(project, source)),
  ];
}

/**
 * Describes the npm package: `dist`, and what npm installs beside it.
 * @param {string} dist
 */
export function npmPackageComponents(dist) {
  const installed = withDependencies(Object.keys(manifestOf(root).dependencies));
  return [
    ...distComponents(root, dist),
    ...packageComponents(root, installed, 'installed'),
    ...nativeBuilds(root, 'libsql'),
  ];
}
