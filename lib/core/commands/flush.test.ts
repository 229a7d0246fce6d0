// biome-ignore-all lint/style/noRestrictedImports: the commands are tested in a real shell.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { flush, flushAndEvict } from './flush';

function runWith(programs, command) {
  const dir = mkdtempSync(`${tmpdir()}/deck flush-`);
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [name, body] of Object.entries(programs))
    writeFileSync(`${dir}/${name}`, `#!/bin/sh\n${body}`, { mode: 0o755 });
  const env = { PATH: `${dir}:${process.env.PATH}`, dir };
  return spawnSync('sh', ['-ec', `${command}; echo done`], { env, encoding: 'utf8' });
}

const failing = 'case $1 in --help) echo "-f, --file-system";; -f) echo "I/O error" >&2; exit 1;; esac';
const old = 'case $1 in --help) echo "Usage: sync [OPTION]";; -f) exit 1;; *) echo synced;; esac';

test.each([flush, flushAndEvict])('a failed write fails the script with its reason (%#)', (command) => {
  expect(runWith({ sync: failing }, command('"$dir"'))).toMatchObject({ status: 1, stderr: 'I/O error\n' });
});

test('a host with an old sync and no Python flushes and evicts too', () => {
  expect(runWith({ sync: old, python3: 'exit 127' }, flushAndEvict('"$dir"')).stdout).toBe('synced\ndone\n');
});

test('a file that cannot be evicted fails the script', () => {
  expect(runWith({ sync: old, python3: 'exit 127', dd: 'exit 1' }, flushAndEvict('"$dir"')).status).toBe(1);
});
