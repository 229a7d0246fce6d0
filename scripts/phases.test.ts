import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { dirForFile } from '@/lib/testing/temp-dir';
import { phases, skippedIn } from './phases.mjs';
import { runsOnShipped } from './shipped-node.mjs';

const work = dirForFile('deck-phases-');
const S3 = 'lib/table-backups/offsite-storage/offsite.int.test.ts';
const SOCKETS = 'server/tls.test.ts';
const PURE = 'scripts/results.test.ts';
const FILES = [S3, 'lib/platform/audit/export.int.test.ts', SOCKETS, PURE];
const missing = () => undefined;

test.each([undefined, 'verify', 'unit', 'integration', 'e2e'])(
  'with --only %s, every phase comes after those that it needs',
  (part) => {
    const before = new Set<string>();
    for (const { name, needs } of phases(FILES, { part })) {
      expect([...before]).toEqual(expect.arrayContaining(needs));
      before.add(name);
    }
  },
);

test('only the S3 tests are skipped without SeaweedFS, with a note on how to get it', () => {
  const skippedWith = (weed: () => string | undefined) =>
    phases(FILES)
      .map((phase) => skippedIn(phase, weed, () => 'node'))
      .filter(({ files }) => files.length > 0);
  expect(skippedWith(missing)).toEqual([{ files: [S3], note: expect.stringMatching(/weed.*micromamba/) }]);
  expect(skippedWith(() => 'weed')).toEqual([]);
});

test('unit tests of sockets run on both versions of Node.js, and all of them with --all', () => {
  const runs = (file: string, all: boolean) =>
    phases(FILES, { all }).filter(({ files }) => files.includes(file)).length;
  const versions = runsOnShipped ? 1 : 2;
  expect([runs(SOCKETS, false), runs(PURE, false), runs(PURE, true)]).toEqual([versions, 1, versions]);
});

test('without micromamba, installing SeaweedFS fails only a strict check, which CI runs', () => {
  // A copy has no SeaweedFS in its node_modules.
  cpSync('scripts', path.join(work, 'scripts'), { recursive: true });
  const exitCode = (strict: boolean) => {
    const phase = phases([], { strict }).find(({ name }) => name === 'seaweedfs');
    const [program, ...args] = phase.command();
    return spawnSync(program, args, { cwd: work, env: { ...process.env, PATH: work } }).status;
  };
  expect([exitCode(false), exitCode(true)]).toEqual([0, 1]);
  expect(readFileSync('.ci/run', 'utf8')).toMatch(/^exec npm test .*--strict/m);
});
