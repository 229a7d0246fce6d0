// Reads installed npm packages.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { root } from '../prepare.mjs';

/** @param {string} directory */
export const manifestOf = (directory) =>
  JSON.parse(readFileSync(path.join(directory, 'package.json'), 'utf8'));

/**
 * Returns the directory that Node.js would load a package from, or undefined if it is not installed.
 * @param {string} name
 * @param {string} from
 * @param {string} [top] the search stops here
 * @returns {string | undefined}
 */
export function findPackage(name, from, top = root) {
  const directory = path.join(from, 'node_modules', name);
  if (existsSync(path.join(directory, 'package.json'))) return directory;
  return from === top ? undefined : findPackage(name, path.dirname(from), top);
}

/**
 * Returns the directories of these packages and of everything they depend on. Packages that are not installed are left out.
 * @param {string[]} names
 */
export function withDependencies(names, { optional = false } = {}) {
  /** @type {Set<string>} */
  const found = new Set();
  const add = (/** @type {string} */ name, /** @type {string} */ from) => {
    const directory = findPackage(name, from);
    if (!directory || found.has(directory)) return;
    found.add(directory);
    const { dependencies, optionalDependencies } = manifestOf(directory);
    for (const next of Object.keys({ ...dependencies, ...(optional && optionalDependencies) }))
      add(next, directory);
  };
  for (const name of names) add(name, root);
  return [...found].sort();
}

/** @param {string} directory */
export function licenceFilesIn(directory) {
  // Next carries its own copies of many packages, and some of those contain others.
  const recursive = directory.endsWith('node_modules/next');
  return readdirSync(directory, { recursive, encoding: 'utf8' })
    .filter((name) => /^(licen[cs]e|copying|notice)([.-](?!m?[jt]s$)[\w.-]*)?$/i.test(path.basename(name)))
    .map((name) => path.join(directory, name))
    .filter((file) => statSync(file).isFile());
}
