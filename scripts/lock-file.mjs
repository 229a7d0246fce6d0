// package-lock.json must work on every machine, with any registry and any system.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './prepare.mjs';

const ADDRESS = /^https?:\/\/[^/]+/;

/** Returns what would break `npm ci` on other machines: hard-coded registries, and missing optional packages for other systems. */
export function lockFaults({ packages }) {
  const entries = Object.entries(packages);
  const hosts = new Set(entries.flatMap(([, { resolved }]) => ADDRESS.exec(resolved ?? '')?.[0] ?? []));
  const there = new Set(entries.map(([location]) => location.split('node_modules/').at(-1)));
  const missing = new Set(entries.flatMap(([, one]) => Object.keys(one.optionalDependencies ?? {})));
  return [
    ...[...hosts].map((host) => `names ${host}; make it with: npm install --omit-lockfile-registry-resolved`),
    ...[...missing]
      .filter((name) => !there.has(name))
      .map((name) => `lacks ${name}; complete it with: npm install --package-lock-only`),
  ].map((fault) => `package-lock.json ${fault}`);
}

export const lockFile = () => JSON.parse(readFileSync(path.join(root, 'package-lock.json'), 'utf8'));
