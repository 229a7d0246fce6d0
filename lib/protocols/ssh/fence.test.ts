import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { dirForTest } from '@/lib/testing/temp-dir';
import { wrap } from './wrap';

let id: string;
let cwd: string;
const markers = (of = id) => `/tmp/.deck-${of}-${process.getuid?.()}`;
beforeEach(() => {
  [id, cwd] = [randomUUID(), dirForTest('deck-fence-')];
});

/** Starts a command as sshd does: as the leader of a new process group. */
function run(command: string, epoch: number, of = id) {
  const line = wrap(command, { nonce: 'deck', as: 'plain', watch: false, lease: { id: of, epoch } });
  const child = spawn('sh', ['-c', line], { cwd, detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  onTestFinished(() => {
    child.stdin.end();
    rmSync(markers(of), { recursive: true, force: true });
  });
  return once(child, 'exit').then(([code, signal]) => code ?? signal);
}
const hold = async (trap = '') => {
  const ended = run(`${trap} flock lock sh -c 'touch held; cat'`, 7);
  await expect.poll(() => existsSync(`${cwd}/held`)).toBe(true);
  return { ended };
};

test.each([
  ['', 'SIGTERM'],
  ['trap "" TERM;', 'SIGKILL'],
])('a command from the newly active Deck first kills the old Deck’s commands (%s)', async (trap, signal) => {
  const { ended } = await hold(trap);
  expect(await run('flock -w 1 lock true', 8)).toBe(0);
  expect(await ended).toBe(signal);
});

test('a command from the old Deck does not run after the new Deck has taken over', async () => {
  expect(await run('true', 8)).toBe(0);
  expect(await run('touch late', 7)).toBe(75);
  expect(existsSync(`${cwd}/late`)).toBe(false);
});

test('commands from the same Deck or an unrelated Deck do not kill a running command', async () => {
  await hold();
  expect(await run('flock -n lock true', 7)).toBe(1);
  expect(await run('flock -n lock true', 9, randomUUID())).toBe(1);
});

test('finished commands keep their exit codes, and their marker files do not accumulate', async () => {
  for (const epoch of [7, 7, 8, 8, 8]) expect(await run('exit 3', epoch)).toBe(3);
  expect(readdirSync(markers())).toHaveLength(2);
});

test('a command still runs when the marker directory is unusable', async () => {
  writeFileSync(markers(), '');
  expect(await run('touch ran', 7)).toBe(0);
  expect(existsSync(`${cwd}/ran`)).toBe(true);
});
