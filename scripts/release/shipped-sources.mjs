// Finds the files of npm packages that a build holds, from the build itself.
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const MAP_COMMENT = /\/[/*]# sourceMappingURL=\S+( \*\/)?\s*$/;
const STYLE_IMPORT = /^@import ["']([@\w][^"']*)/gm;
/** esbuild starts each module of an unminified bundle with its path. */
const MODULE_COMMENT = /^ *\/\/ (node_modules\/\S+)$/gm;

/**
 * Returns the paths of all files below a directory, relative to it.
 * @param {string} directory
 */
export const filesIn = (directory) =>
  readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(directory, path.join(entry.parentPath, entry.name)));

/** @returns {string[]} */
const sourcesIn = ({ sections = [], sources = [] }) => [
  ...sources.map(decodeURIComponent),
  ...sections.flatMap(({ map }) => sourcesIn(map)),
];

/** @param {string} file */
const readMap = (file) => sourcesIn(JSON.parse(readFileSync(file, 'utf8')));

/** @param {string} source */
const fromNodeModules = (source) => /(?:^|\/)(node_modules\/.+)/.exec(source)?.[1] ?? [];

/**
 * Returns paths that start with `node_modules/`: those that Next or esbuild bundled, and those that were copied.
 * @param {string} project the checkout, with the Next build that `dist` was made from
 * @param {string} dist
 */
export function shippedSources(project, dist) {
  const maps = ['.next/server', '.next/static'].flatMap((folder) =>
    filesIn(path.join(project, folder))
      .filter((name) => name.endsWith('.map'))
      .map((name) => path.join(project, folder, name)),
  );
  const byNext = maps.flatMap(readMap).flatMap(fromNodeModules);
  // PostCSS inlines imported style sheets before Next sees them.
  const byPostcss = filesIn(path.join(project, 'app'))
    .filter((name) => name.endsWith('.css'))
    .flatMap((name) => [...readFileSync(path.join(project, 'app', name), 'utf8').matchAll(STYLE_IMPORT)])
    .map(([, name]) => `node_modules/${name}/`);
  const files = filesIn(dist);
  const byEsbuild = files
    .filter((name) => name.endsWith('.mjs') && !/^(node_modules|\.next)\//.test(name))
    .flatMap((name) => [...readFileSync(path.join(dist, name), 'utf8').matchAll(MODULE_COMMENT)])
    .map(([, source]) => source);
  if (byNext.length === 0) throw new Error("Next's source maps name no package, so the SBOM would be wrong.");
  if (byEsbuild.length === 0)
    throw new Error("esbuild's bundles name no package, so the SBOM would be wrong.");
  return {
    bundled: [...new Set([...byNext, ...byEsbuild, ...byPostcss])],
    copied: files.filter((name) => name.startsWith('node_modules/')),
  };
}

/**
 * Returns the sources that the publisher compiled into a file, if the package has a source map for it.
 * @param {string} file
 */
export const compiledInto = (file) => (existsSync(`${file}.map`) ? readMap(`${file}.map`) : []);

/**
 * Removes Next's source maps and the references to them. They are built only for the SBOM.
 * @param {string} dist
 */
export function removeSourceMaps(dist) {
  for (const name of filesIn(path.join(dist, '.next'))) {
    const file = path.join(dist, '.next', name);
    if (name.endsWith('.map')) rmSync(file);
    else if (/\.(js|css)$/.test(name))
      writeFileSync(file, readFileSync(file, 'utf8').replace(MAP_COMMENT, ''));
  }
}
