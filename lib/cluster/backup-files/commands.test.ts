import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { unreadableOfPart } from './commands';

/** Root can read everything. */
const user = process.getuid() === 0 ? { uid: 65534, gid: 65534 } : {};
/** Removes a temporary file after `find` has listed it, as a running node may. */
const VANISH = "\\( ! -name '*.tmp' -o -exec rm {} \\; \\)";

test.each([
  ['touch snapshot.tmp', ''],
  ['touch snapshot.tmp log; chmod 0 log', '/log'],
  ['mkdir raft; touch raft/log; chmod 400 raft', '/raft/log'],
])('only files that still exist are unreadable: %s', (arrange, expected) => {
  const path = mkdtempSync(`${tmpdir()}/deck-part-`);
  chmodSync(path, 0o777);
  onTestFinished(() => {
    execFileSync('chmod', ['-R', 'u+rwx', path]);
    rmSync(path, { recursive: true });
  });
  const command = unreadableOfPart({ path }).replace('! -readable', `${VANISH} ! -readable`);
  expect(command).toContain(VANISH);
  const output = execFileSync('/bin/sh', ['-c', `${arrange}; ${command}`], { cwd: path, ...user });
  expect(String(output).trim().replace(path, '')).toBe(expected);
});
