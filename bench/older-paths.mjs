// In a baseline from before 0.13, finds the modules that the benchmarks import under today's paths.
import { existsSync } from 'node:fs';
import { register } from 'node:module';
import { pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';

/** @type {[RegExp, string][]} */
const MOVED = [
  [/^@\/lib\/(api|cli)\//, 'lib/entry/$1/'],
  [/^@\/lib\/audit-search\//, 'lib/entry/audit/'],
  [/^@\/lib\/cluster\/observe\//, 'lib/cluster/state/'],
  [/^@\/lib\/core\/(errors|findings)\//, 'lib/core/'],
];

/** @type {import('node:module').ResolveHook} */
export function resolve(name, context, next) {
  const move = MOVED.find(([today]) => today.test(name));
  return next(move ? pathToFileURL(`${name.replace(...move)}.ts`).href : name, context);
}

if (isMainThread && existsSync('lib/entry')) register(import.meta.url);
