// Writes a package's SBOM and licence file from one list, and checks the list against the package's files.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../prepare.mjs';
import { manifestOf } from './packages.mjs';
import { buildSbom, licenceText, purlOf, SBOM_FILE } from './sbom.mjs';
import { filesIn } from './shipped-sources.mjs';

/** @typedef {import('./sbom.mjs').Component} Component */

export const LICENCE_FILE = 'THIRD-PARTY-LICENSES.txt';
const MANIFEST = /(^|\/)node_modules\/(@[^/]+\/)?[^/]+\/package\.json$/;
const NATIVE = /\.node$|\.so(\.\d+)*$|(^|\/)bin\/node$/;

/**
 * Returns the npm packages and native files below a directory that the list lacks.
 * @param {string} directory
 * @param {Component[]} components
 */
export function unlisted(directory, components) {
  const shipped = components.filter(({ delivery }) => delivery !== 'installed');
  const purls = new Set(shipped.map(({ purl }) => purl));
  const native = new Set(shipped.flatMap(({ files = [] }) => files));
  return filesIn(directory).filter((file) => {
    if (NATIVE.test(file)) return !native.has(file) && !native.has(`/${file}`);
    if (!MANIFEST.test(file)) return false;
    const { name, version } = manifestOf(path.join(directory, path.dirname(file)));
    return !name || !purls.has(purlOf('npm', name, version));
  });
}

/**
 * Throws if the package holds something that the list lacks.
 * @param {'npm' | 'archive' | 'image'} form
 * @param {Component[]} components
 * @param {string} directory gets the two files
 * @param {string[]} [others] further directories of the package
 */
export function writeInventory(form, components, directory, others = []) {
  const missing = [directory, ...others].flatMap((each) => unlisted(each, components));
  if (missing.length > 0) throw new Error(`The SBOM lacks: ${missing.join(', ')}`);
  const sbom = buildSbom(manifestOf(root), form, components);
  writeFileSync(path.join(directory, SBOM_FILE), `${JSON.stringify(sbom, null, 2)}\n`);
  writeFileSync(path.join(directory, LICENCE_FILE), licenceText(components));
}
