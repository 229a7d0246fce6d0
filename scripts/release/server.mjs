// Turns Next's standalone output into plain files that run on any Linux and any supported Node.js.
import { cpSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../prepare.mjs';

/**
 * Native code stays out. libsql is the package's one dependency, so npm installs it for the target system.
 * ssh2 falls back to Node's own ciphers, and Deck resizes no images.
 */
const NATIVE =
  /^node_modules\/(libsql|@libsql\/(linux|darwin|win32)-[^/]+|sharp|@img|cpu-features|ssh2\/lib\/protocol\/crypto\/build)$/;

/** Tracing copies these browser bundles of the DolphinDB client's helper library. Deck never loads them. */
const UNUSED = /^node_modules\/xshell\/(antd|react)\.(development|production)\.js$/;

/** A path that Next cannot follow makes it copy the whole checkout, which may hold a data directory with its key. */
const SERVER_FILES = ['.next', 'node_modules', 'server.js'];

/** @param {string} directory */
const entriesBelow = (directory) =>
  readdirSync(directory, { recursive: true, withFileTypes: true }).map((entry) => ({
    entry,
    file: path.join(entry.parentPath, entry.name),
  }));

/**
 * Turbopack imports external packages through links such as `ssh2-f3b551c9be6f736f`, and npm packs no links.
 * @param {string} links
 * @returns {[alias: string, name: string][]}
 */
const aliasesIn = (links) =>
  readdirSync(links, { withFileTypes: true })
    .flatMap((entry) =>
      entry.isDirectory()
        ? readdirSync(path.join(links, entry.name)).map((name) => `${entry.name}/${name}`)
        : [entry.name],
    )
    .map((alias) => [alias, readlinkSync(path.join(links, alias)).split('node_modules/').at(-1)]);

/** @param {string} dist */
export function copyServer(dist) {
  const standalone = path.join(root, '.next/standalone');
  const filter = (/** @type {string} */ file) => {
    const name = path.relative(standalone, file);
    if (name !== '' && !SERVER_FILES.includes(name.split('/')[0])) return false;
    if (UNUSED.test(name)) return false;
    return name !== '.next/node_modules' && !NATIVE.test(name) && !name.endsWith('.nft.json');
  };
  cpSync(standalone, dist, { recursive: true, filter });
  cpSync(path.join(root, '.next/static'), path.join(dist, '.next/static'), { recursive: true });
  cpSync(path.join(root, 'public'), path.join(dist, 'public'), { recursive: true });
  // The manual. It comes from the checkout, because a docs-only change does not trigger a new Next build.
  cpSync(path.join(root, 'docs'), path.join(dist, 'docs'), { recursive: true });
  rmSync(path.join(dist, 'public/.gitkeep'), { force: true });
  writeFileSync(path.join(dist, 'package.json'), '{ "type": "module" }\n');

  const aliases = aliasesIn(path.join(standalone, '.next/node_modules'));
  for (const { entry, file } of entriesBelow(path.join(dist, '.next/server'))) {
    if (!entry.isFile() || !file.endsWith('.js')) continue;
    const before = readFileSync(file, 'utf8');
    const after = aliases.reduce((text, [alias, name]) => text.replaceAll(alias, name), before);
    if (after !== before) writeFileSync(file, after);
  }
  const stray = entriesBelow(dist).find(
    ({ entry }) => entry.isSymbolicLink() || entry.name.endsWith('.node'),
  );
  if (stray) throw new Error(`${stray.file} is a link or native code, which the npm package cannot carry.`);
}
