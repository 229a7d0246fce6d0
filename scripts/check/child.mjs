// Child processes of a check. Each has its own process group and its own log file.
import { spawn } from 'node:child_process';
import { appendFileSync, closeSync, existsSync, fstatSync, openSync, readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { root } from '../prepare.mjs';

const GRACE_MS = 15_000;
/** A program that prints nothing for this long is hung, however busy the machine is. */
const SILENCE_MINUTES = 20;
const DOWNLOAD = { attempts: 3, silenceMinutes: 5 };

/** @typedef {{ log: string, signal: AbortSignal, env?: Record<string, string | undefined> }} ChildOptions */

/** The kernel signals the child when its parent dies, so a killed check leaves nothing behind. */
const guard = existsSync('/usr/bin/setpriv') ? ['/usr/bin/setpriv', '--pdeathsig', 'TERM', '--'] : [];

/**
 * Runs a program with standard input closed, until it exits, falls silent or `signal` aborts.
 * @param {string[]} args
 * @param {ChildOptions & { silenceMinutes?: number }} options
 * @returns {Promise<string | undefined>} why it did not exit with 0
 */
export async function runChild(args, { log, signal, env, silenceMinutes = SILENCE_MINUTES }) {
  if (signal.aborted) return String(signal.reason);
  const [command = '', ...rest] = [...guard, ...args];
  const output = openSync(log, 'a');
  const child = spawn(command, rest, {
    cwd: root,
    detached: true,
    stdio: ['ignore', output, output],
    env: { ...process.env, ...env },
  });
  /** @type {{ reason: string, timer: NodeJS.Timeout } | undefined} */
  let stopping;
  /** @param {string} reason */
  const stop = (reason) => {
    signalGroup(child, 'SIGTERM');
    stopping ??= { reason, timer: setTimeout(() => signalGroup(child, 'SIGKILL'), GRACE_MS) };
  };
  const onAbort = () => stop(String(signal.reason));
  signal.addEventListener('abort', onAbort);
  const watch = setInterval(() => {
    if (Date.now() - fstatSync(output).mtimeMs > silenceMinutes * 60_000)
      stop(`printed nothing for ${silenceMinutes} minutes`);
  }, 10_000);

  const problem = await new Promise((resolve) => {
    child.once('error', (error) => resolve(`${args[0]} did not start: ${error.message}`));
    child.once('exit', (code, by) =>
      resolve(code === 0 ? undefined : by ? `ended by ${by}` : `exit ${code}`),
    );
  });
  clearInterval(watch);
  clearTimeout(stopping?.timer);
  signal.removeEventListener('abort', onAbort);
  closeSync(output);
  signalGroup(child, 'SIGKILL');
  return stopping?.reason ?? problem;
}

/**
 * Like `runChild`, but tries again, because a registry can fail or stall. The program must print its progress.
 * @param {string[]} args
 * @param {ChildOptions} options
 * @returns {Promise<string | undefined>} why the last attempt failed
 */
export async function runDownload(args, options) {
  for (let attempt = 1; ; attempt++) {
    const problem = await runChild(args, { ...options, silenceMinutes: DOWNLOAD.silenceMinutes });
    if (!problem || options.signal.aborted || attempt === DOWNLOAD.attempts) return problem;
    appendFileSync(options.log, `${problem}, trying again\n`);
  }
}

/**
 * @param {import('node:child_process').ChildProcess} child
 * @param {NodeJS.Signals} signal
 */
function signalGroup({ pid }, signal) {
  try {
    if (pid) process.kill(-pid, signal);
  } catch {
    // the whole group is gone already
  }
}

/**
 * Returns the last lines of a log.
 * @param {string} log
 * @param {number} lines
 * @returns {string}
 */
export function tailOf(log, lines) {
  const text = existsSync(log) ? stripVTControlCharacters(readFileSync(log, 'utf8')) : '';
  return text
    .trimEnd()
    .split('\n')
    .slice(-lines)
    .map((line) => line.slice(0, 400))
    .join('\n');
}
