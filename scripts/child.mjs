// Child processes of a check. Each has its own process group, and is stopped when it stops printing or the check
// finishes.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from './prepare.mjs';

const GRACE_MS = 15_000;
/** A program that prints nothing for this long is hung, however busy the machine is. */
const SILENCE_MINUTES = 20;
const running = new Map();
let stopped = false;

/** The kernel signals the child when its parent dies, so a killed check leaves nothing behind. */
const guard = existsSync('/usr/bin/setpriv') ? ['/usr/bin/setpriv', '--pdeathsig', 'TERM', '--'] : [];

/** Forwards output line by line, prefixed with the writer's label. */
function passOn(stream, label, to, heard) {
  createInterface({ input: stream }).on('line', (line) => {
    heard();
    to.write(`${label} | ${line}\n`);
  });
}

/**
 * Runs a program to completion with standard input closed, and forwards its output with `label` before each line.
 * Never throws. `problem` explains why it did not exit with 0.
 */
export async function runChild(args, { env = {}, label }) {
  if (stopped) return { problem: 'interrupted' };
  const [command, ...rest] = [...guard, ...args];
  const child = spawn(command, rest, {
    cwd: root,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
  });
  const ended = new Promise((resolve) => {
    child.once('error', (error) => resolve({ problem: `${args[0]} did not start: ${error.message}` }));
    child.once('exit', (code, signal) =>
      resolve(code === 0 ? {} : { problem: signal ? `ended by ${signal}` : `exit ${code}` }),
    );
  });
  running.set(child, ended);
  let silent = false;
  const timer = setTimeout(() => {
    silent = true;
    void end(child, ended);
  }, SILENCE_MINUTES * 60_000);
  passOn(child.stdout, label, process.stdout, () => timer.refresh());
  passOn(child.stderr, label, process.stderr, () => timer.refresh());
  const result = await ended;
  clearTimeout(timer);
  running.delete(child);
  signalGroup(child, 'SIGKILL');
  if (silent) return { problem: `said nothing for ${SILENCE_MINUTES} minutes` };
  return stopped ? { problem: 'interrupted' } : result;
}

/** Stops all children, with SIGTERM first, and prevents new ones from starting. */
export async function stopAll() {
  stopped = true;
  await Promise.all([...running].map(([child, ended]) => end(child, ended)));
}

async function end(child, ended) {
  signalGroup(child, 'SIGTERM');
  await Promise.race([ended, sleep(GRACE_MS, undefined, { ref: false })]);
  signalGroup(child, 'SIGKILL');
}

function signalGroup(child, signal) {
  try {
    process.kill(-child.pid, signal);
  } catch {
    // the whole group is gone already
  }
}
