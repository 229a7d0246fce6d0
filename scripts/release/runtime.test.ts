import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { dirForTest } from '@/lib/testing/temp-dir';
import { findRuntime, warnIfUnpatched } from './runtime.mjs';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

function writeProgram(file: string, script: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

// The versions are above any that could be running this test.
test.each([
  ['a newer version', '24.1000.0', '24.1000.0'],
  ['an older version', '24.998.0', '24.999.0'],
  ['no version', '', '24.999.0'],
])('takes the newest Node.js when conda-forge offers %s', (_, offered, expected) => {
  const dir = dirForTest('deck-runtime-');
  writeProgram(`${dir}/cache/conda-forge-24/bin/node`, 'echo 24.999.0');
  if (offered) writeProgram(`${dir}/offered/bin/node`, `echo ${offered}`);
  writeProgram(`${dir}/micromamba`, `until [ "$1" = -p ]; do shift; done; cp -r "${dir}/offered" "$2" 2>&-`);
  vi.stubEnv('PATH', `${dir}:${process.env.PATH}`);
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const prefix = findRuntime(undefined, `${dir}/cache`);
  expect(String(execFileSync(`${prefix}/bin/node`)).trim()).toBe(expected);
  expect(readdirSync(`${dir}/cache`)).toEqual([path.basename(prefix)]);
  expect(warn.mock.calls.flat()).toEqual(offered ? [] : [expect.stringContaining('could not install')]);
});

test('warns only about versions that lack security fixes, and names --node', () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  for (const version of ['24.9.0', '24.23.9', '24.24.0', '24.100.0']) warnIfUnpatched(version);
  expect(warn.mock.calls.flat()).toEqual([
    expect.stringMatching(/24\.9\.0.*--node/),
    expect.stringMatching(/24\.23\.9.*--node/),
  ]);
});
