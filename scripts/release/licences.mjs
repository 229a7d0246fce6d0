// Licence texts of the npm packages that are bundled into Deck or copied beside it.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { isSource } from '../own-files.mjs';
import { filesBelow, root } from '../prepare.mjs';

const IMPORT = /(?:\bfrom\s+|\bimport\s*\(?\s*)'((?:@[\w-]+\/)?\w[\w.-]*)(?:\/[^']*)?'/g;
/** Used by generated code and by the style sheet, which are not scanned. */
const UNSCANNED = ['@prisma/client', 'react-dom', 'tailwindcss'];

/** @param {string} directory */
const manifestOf = (directory) => JSON.parse(readFileSync(path.join(directory, 'package.json'), 'utf8'));

/**
 * Returns the directories of these packages and of everything they depend on. Packages that are not installed are left out.
 * @param {string[]} names
 */
export function withDependencies(names, { optional = false } = {}) {
  /** @type {Set<string>} */
  const found = new Set();
  const add = (/** @type {string} */ name, /** @type {string} */ from) => {
    const directory = path.join(from, 'node_modules', name);
    if (!existsSync(path.join(directory, 'package.json'))) {
      if (from !== root) add(name, path.dirname(from));
    } else if (!found.has(directory)) {
      found.add(directory);
      const { dependencies, optionalDependencies } = manifestOf(directory);
      for (const next of Object.keys({ ...dependencies, ...(optional && optionalDependencies) }))
        add(next, directory);
    }
  };
  for (const name of names) add(name, root);
  return [...found].sort();
}

/**
 * Returns one section of the licence file.
 * @param {string} title
 * @param {string[]} files
 */
export const licenceSection = (title, files) =>
  ['='.repeat(78), title, '', ...files.map((file) => readFileSync(file, 'utf8').trim()), '', ''].join('\n');

/** @param {string} directory */
function licenceFiles(directory) {
  // Next carries its own copies of many packages, each with its licence.
  const recursive = directory === path.join(root, 'node_modules/next');
  return readdirSync(directory, { recursive, encoding: 'utf8' })
    .filter((name) => /^(licen[cs]e|copying|notice)([.-](?!m?[jt]s$)[\w.-]*)?$/i.test(path.basename(name)))
    .map((name) => path.join(directory, name))
    .filter((file) => statSync(file).isFile());
}

/** Returns the licences of every package that the product imports, directly or not. */
export function npmLicences() {
  const imported = ['app', 'components', 'lib', 'server']
    .flatMap((folder) => [...filesBelow(path.join(root, folder))])
    .filter((file) => file.endsWith('.mjs') || isSource(path.relative(root, file)))
    .flatMap((file) => [...readFileSync(file, 'utf8').matchAll(IMPORT)].map(([, name]) => name));
  return withDependencies([...new Set([...imported, ...UNSCANNED])])
    .map((directory) => {
      const { name, version, license = 'see its text' } = manifestOf(directory);
      return licenceSection(`${name} ${version} (${license.type ?? license})`, licenceFiles(directory));
    })
    .join('');
}
