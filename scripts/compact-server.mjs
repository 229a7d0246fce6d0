// Turbopack copies a shared module into many server chunks, and Node.js keeps the text of each (ADR 066).
// usage: node scripts/compact-server.mjs, after `next build`
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { compileFunction } from 'node:vm';
import { transform } from 'esbuild';
import pMap from 'p-map';

/** @param {string} text */
const hashOf = (text) => createHash('sha256').update(text).digest('hex').slice(0, 16);

const STRICT = '(()=>{"use strict";';
const CHUNK = 'module.exports=[';
const COMPACTED = '/* compacted */';

/**
 * In a chunk's list, each factory follows its ids, and a nested list holds strict modules. Returns each entry as
 * source text that keeps its mode.
 * @param {unknown[]} list
 * @param {boolean} isStrict
 * @returns {string[]}
 */
function entriesIn(list, isStrict) {
  const entries = [];
  let ids = '';
  for (const item of list) {
    if (Array.isArray(item)) entries.push(...entriesIn(item, true));
    else if (typeof item !== 'function') ids += `${JSON.stringify(item)},`;
    else {
      entries.push(isStrict ? `${ids}${STRICT}return ${item}})()` : `${ids}${item}`);
      ids = '';
    }
  }
  if (ids) throw new Error(`A chunk has modules without a factory: ${ids}`);
  return entries;
}

/**
 * Throws for a chunk of an unknown form, so that an update of Next cannot turn the compaction off unnoticed.
 * @param {string} file
 * @returns {string[]}
 */
function entriesOf(file) {
  const text = readFileSync(file, 'utf8');
  if (file.endsWith('runtime.js') || text.startsWith(COMPACTED)) return [];
  const isStrict = text.startsWith(STRICT + CHUNK);
  if (!isStrict && !text.startsWith(CHUNK))
    throw new Error(`${file} has an unknown form. Adapt scripts/compact-server.mjs to this version of Next.`);
  const module = { exports: [] };
  compileFunction(text, ['module'])(module);
  return entriesIn(module.exports, isStrict);
}

/**
 * Returns an entry and its short form. Deck's own names stay, for stack traces.
 * @param {string} entry
 * @returns {Promise<[string, string]>}
 */
async function compact(entry) {
  const text = entry
    .replaceAll(/\b__TURBOPACK__imported__module__(\d+)__/g, '$$m$1_')
    .replaceAll(/\b__turbopack_context__\b/g, '$$tc_')
    .replaceAll(/\b__turbopack_async_dependencies__\b/g, '$$td_');
  // A line limit would split the package names that release/server.mjs replaces.
  const { code } = await transform(`x=[${text}]`, {
    minifyWhitespace: true,
    charset: 'ascii',
    legalComments: 'inline',
  });
  if (!code.startsWith('x=[')) throw new Error(`Unexpected output of esbuild: ${code.slice(0, 200)}`);
  return [entry, code.slice('x=['.length, code.lastIndexOf(']'))];
}

/**
 * Moves the modules that the same chunks share into one file. Every chunk still exports the same modules.
 * @param {string} folder
 */
export async function compactChunks(folder) {
  /** @type {Map<string, string[]>} */
  const chunksOf = new Map();
  for (const name of readdirSync(folder)
    .filter((each) => each.endsWith('.js'))
    .sort())
    for (const entry of entriesOf(path.join(folder, name)))
      chunksOf.set(entry, [...(chunksOf.get(entry) ?? []), name]);
  const compacted = new Map(await pMap(chunksOf.keys(), compact, { concurrency: 16 }));
  /** @type {Map<string, string[]>} */
  const files = new Map();
  /** @type {(name: string, entry: string) => void} */
  const add = (name, entry) => void (files.get(name)?.push(entry) ?? files.set(name, [entry]));
  for (const [entry, chunks] of chunksOf) {
    const text = compacted.get(entry) ?? '';
    // One Chinese character in a regular expression makes V8 store its whole file with two bytes per character.
    const isWide = Buffer.byteLength(text) > text.length;
    const isApart = isWide || chunks.length > 1;
    const name = isApart ? `shared-${hashOf(`${isWide} ${chunks.join('/')}`)}.js` : String(chunks[0]);
    if (isApart && !files.has(name)) for (const chunk of chunks) add(chunk, `...require("./${name}")`);
    add(name, text);
  }
  for (const [name, entries] of files)
    writeFileSync(path.join(folder, name), `${COMPACTED}${CHUNK}${entries.join(',\n')}];\n`);
}

if (process.argv[1] === import.meta.filename) {
  const dist = process.env.DECK_DIST ?? '.next';
  for (const build of [dist, path.join(dist, 'standalone', dist)].filter(existsSync))
    for (const folder of ['server/chunks', 'server/chunks/ssr'])
      await compactChunks(path.join(build, folder));
}
