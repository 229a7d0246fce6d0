import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { localHost } from '@/lib/testing/local-host';
import { measureCommand, measureParts } from './measure';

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
  const command = measureCommand([{ path }]).replace('! -readable', `${VANISH} ! -readable`);
  expect(command).toContain(VANISH);
  const output = execFileSync('/bin/sh', ['-c', `${arrange}; ${command}`], { cwd: path, ...user });
  expect(/unreadable\t(.*)/.exec(String(output))?.[1] ?? '').toBe(expected);
});

test.each([
  ['job.dos', false, false],
  ['行情 €😀.csv', false, false],
  ['job.dos\\r', true, false],
  ['a\\tb', true, false],
  ['\\326\\320.csv', false, true],
])('the name %s is odd: %s, is not UTF-8: %s', async (name, isOdd, isNotUtf8) => {
  const path = mkdtempSync(`${tmpdir()}/deck-part-`);
  onTestFinished(() => execFileSync('rm', ['-r', path]));
  const run = (command) => String(execFileSync('/bin/sh', ['-c', command], { cwd: path }));
  run(`mkdir db; touch "db/$(printf '${name}')"`);
  const [{ odd = '', misnamed = '' }] = await measureParts({ conn: localHost() }, [{ path }]);
  expect([odd, misnamed].map((each) => each.startsWith(`${path}/db/`))).toEqual([isOdd, isNotUtf8]);
});
