// Checks that the paths named in the docs exist.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { textOf } from './own-files.mjs';
import { root } from './prepare.mjs';

const LINK = /\]\(([^)\s]+)\)/g;
const CODE = /`([^`\n]+)`/g;
/** DolphinDB has a `server` directory too, so only our scripts in it count. */
const OWN_PATH =
  /^(?:(?:app|components|lib|prisma|public|e2e|docs|scripts|bench|\.ci)\/[^\s<>…$]*|server\/\S*\.mjs)$/;

/** For a pattern, only the folder before the first wildcard can be checked. */
function fixedPart(name) {
  const parts = name.split('/');
  const wild = parts.findIndex((part) => /[*{}?]/.test(part));
  return wild < 0 ? name : parts.slice(0, wild).join('/');
}

function exists(base, name, files) {
  const clean = fixedPart(name.replace(/#.*$/, '').replace(/:\d+(-\d+)?$/, ''));
  const target = path.resolve(root, base, decodeURI(clean));
  return clean === '' || existsSync(target) || files.includes(path.relative(root, target));
}

/** Returns the paths named in one document: relative links, and code spans that start with one of our folders. */
export function namedPaths(file, text) {
  const links = [...text.matchAll(LINK)]
    .map(([, target]) => target)
    .filter((target) => !/^([a-z]+:|#)/.test(target))
    .map((target) => ({ base: path.dirname(file), name: target }));
  const words = [...text.matchAll(CODE)]
    .map(([, word]) => word)
    .filter((word) => OWN_PATH.test(word))
    .map((word) => ({ base: '.', name: word }));
  return [...links, ...words];
}

/** Returns one line for each path that a document names and that does not exist. `files` may list some that a build writes. */
export function missingPaths(files, read = textOf) {
  return files
    .filter((file) => file.endsWith('.md'))
    .flatMap((file) =>
      namedPaths(file, read(file))
        .filter(({ base, name }) => !exists(base, name, files))
        .map(({ name }) => `${file}: ${name} does not exist`),
    );
}
