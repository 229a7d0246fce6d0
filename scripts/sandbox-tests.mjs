// The sandbox's own tests say nothing new where they have passed on this machine with the same sandbox and callers.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './prepare.mjs';

const SOURCES =
  /^(e2e\/sandbox\/|e2e\/support\/hosts\.ts$|lib\/ssh\/test-sandbox\.ts$|lib\/testing\/sandbox\.ts$|package-lock\.json$)/;

const uid = process.getuid?.() ?? 0;
const cache = process.env.SANDBOX_CACHE ?? `/var/tmp/deck-sandbox-cache${uid === 0 ? '' : `-${uid}`}`;
const stamp = path.join(cache, 'own-tests.json');

/** Whether a file is one of these tests. */
export const isSandboxTest = (file) => /^e2e\/sandbox\/.*\.test\.ts$/.test(file);

/** A hash of the sandbox and what calls it. */
export function sandboxSources(files) {
  const hash = createHash('sha256');
  for (const file of files.filter((name) => SOURCES.test(name) && existsSync(path.join(root, name))).sort())
    hash
      .update(`${file}\0`)
      .update(readFileSync(path.join(root, file)))
      .update('\0');
  return hash.digest('hex');
}

/** How many of these tests have passed with the same sources; undefined when they must run. */
export function passedBefore(now) {
  if (!existsSync(stamp)) return undefined;
  const { sources, passed } = JSON.parse(readFileSync(stamp, 'utf8'));
  return sources === now ? passed : undefined;
}

/** Notes that all of them have passed. */
export function notePassed(sources, passed) {
  mkdirSync(cache, { recursive: true });
  writeFileSync(stamp, JSON.stringify({ sources, passed }));
}
