import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { currentLease } from '@/lib/core/access/lease';
import { progressReporter } from '@/lib/core/async/progress';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { traceShell } from '@/lib/core/commands/trace';
import { cancelled, commandFailed, stalled, sudoPassword, timedOut } from './errors';
import type { Ending, ExecChannel } from './exec-channel';
import { endRemote } from './kill';
import type { Link } from './link';
import { pausedError } from './logins';
import type { FeedOptions, RemoteRun } from './remote-run';
import { commandNotStarted, startTimedOut } from './session-errors';
import { startRun } from './start-run';
import { Stop } from './stop';
import { NOEXEC, noSudo } from './sudo-errors';
import type { ExecResult } from './types';
import { shellMark, type WrapOptions, type Wrapped, wrap, wrapQuietly } from './wrap';

/** Commands with a longer deadline also watch their own SSH session and exit with it. For a short check, that would be half of the work. */
const WATCH_FROM_MS = 20_000;
const TAIL_CHARS = 2000;

/** Runs one command on the link and returns its result. Throws as `HostConnection.exec`. */
export async function runRemote(
  link: Link,
  command: string,
  options: FeedOptions,
  stop: Stop = new Stop(options.timeoutMs, options.signal),
): Promise<ExecResult> {
  traceShell({ command });
  const label = labelOf(link, command, options);
  try {
    const how = link.becoming(options.root);
    const { as } = how;
    const nonce = `deck-${randomBytes(6).toString('hex')}`;
    const wrapping: WrapOptions = {
      nonce,
      ...how,
      watch: options.timeoutMs > WATCH_FROM_MS && !options.onData,
      reportsActivity: options.untilStalled && !options.printsProgress,
      lease: currentLease(),
      keepEnvironment: options.keepEnvironment,
    };
    // A terminal would echo the script, and cut its lines.
    const { line, script }: Wrapped = options.terminal
      ? { line: wrap(command, wrapping) }
      : wrapQuietly(command, label, wrapping);
    const feeding = { ...options, script, onProgress: options.untilStalled ? renewing(stop) : undefined };
    const open = () =>
      unlessStopped(link.openExec(line, stop.signal, options.terminal !== undefined), stop, as);
    const release = await link.slots.acquire(stop.signal);
    const { run, code, signal } = await startRun(link, open, { nonce, as }, feeding, stop.signal)
      .then(async (run) => ({ run, ...(await waitForEnd(link, run, stop, options.root === true)) }))
      .finally(release);
    const result = {
      ...emptyResult(stop),
      exitCode: code,
      signal,
      stdout: run.out.text(),
      stderr: run.err.text(),
    };
    if (!run.process && !stop.reason) throw notStarted(link, run, { ...how, nonce }, label, result);
    if (!run.process && result.timedOut && !options.partial)
      throw startTimedOut(link.target, label, options.timeoutMs, progressOf(link, run, nonce));
    if (as !== 'plain' && code === 126 && NOEXEC.test(result.stderr))
      throw noSudo(link.address, link.target.username, how.user, NOEXEC.exec(result.stderr)?.[0]);
    check(link, label, options, result);
    return result;
  } catch (error) {
    if (!stop.reason || error !== stop.signal.reason) throw error;
    const result = emptyResult(stop);
    check(link, label, options, result);
    return result;
  } finally {
    stop.clear();
  }
}

const labelOf = (link: Link, command: string, { label }: FeedOptions): string =>
  link.redact(label ?? shorten(command));

/** Returns the result of a command that a `QueryShell` has run. Throws as `runRemote`. */
export function checkedResult(
  link: Link,
  command: string,
  options: FeedOptions,
  stop: Stop,
  { exitCode, stdout, stderr }: Pick<ExecResult, 'exitCode' | 'stdout' | 'stderr'>,
): ExecResult {
  const result = { ...emptyResult(stop), exitCode, stdout, stderr };
  check(link, labelOf(link, command, options), options, result);
  return result;
}

/** Returns the function that restarts the command's time limit, and those of its callers. */
function renewing(stop: Stop): (bytesRead?: number) => void {
  const report = progressReporter();
  return (bytesRead) => {
    stop.renew();
    report(bytesRead);
  };
}

/** Runs a command that receives a file. The caller checks the exit code. Throws SSH-CANCELLED and SSH-TIMEOUT. */
export async function runReceiver(link: Link, command: string, options: FeedOptions & { label: string }) {
  return runRemote(link, command, { ...options, check: false });
}

/** A channel that opens after the caller gave up is closed at once. */
function unlessStopped(
  opening: Promise<ExecChannel>,
  stop: Stop,
  as: WrapOptions['as'],
): Promise<ExecChannel> {
  return untilAborted(opening, stop.signal).catch((error) => {
    opening
      .then((channel) => {
        // PAM would count the unanswered prompt as a failed login.
        if (as === 'sudo-password') channel.stream.signal('KILL');
        channel.discard();
      })
      .catch(() => {});
    throw error;
  });
}

function waitForEnd(link: Link, run: RemoteRun, stop: Stop, root: boolean): Promise<Ending> {
  return new Promise((resolve, reject) => {
    const onStop = () => void endAndLeave(link, run, root);
    const quiet = link.whenGone((error) => {
      if (run.process && link.running.delete(run)) void endRemote(link, run.process, root);
      settle();
      reject(error);
    });
    const settle = () => {
      quiet();
      stop.signal.removeEventListener('abort', onStop);
    };
    link.running.set(run, root);
    stop.signal.addEventListener('abort', onStop, { once: true });
    if (stop.reason) onStop();
    run.ended.then(async (ending) => {
      if (ending.code === null && ending.signal === null) await sleep(50);
      link.running.delete(run);
      settle();
      resolve(ending);
    });
  });
}

async function endAndLeave(link: Link, run: RemoteRun, root: boolean): Promise<void> {
  await Promise.race([run.started, run.ended, sleep(1000)]);
  await run.leaveSudo();
  if (run.process) await endRemote(link, run.process, root);
  await Promise.race([run.ended, sleep(run.process ? 2000 : 0)]);
  run.abandon();
}

function emptyResult(stop: Stop): ExecResult {
  return {
    exitCode: null,
    signal: null,
    stdout: '',
    stderr: '',
    timedOut: stop.reason === 'timedOut',
    cancelled: stop.reason === 'cancelled',
  };
}

/** Returns how far a command got that never started, and what the host printed there. */
function progressOf(link: Link, run: RemoteRun, nonce: string): { isSwitching: boolean; seen: string } {
  const [before = '', after] = Buffer.from(run.noise, 'latin1').toString().split(shellMark(nonce));
  const printed = after === undefined ? `${before}\n${run.refusal}` : run.refusal || after;
  return {
    isSwitching: after !== undefined && !run.isScriptSent,
    seen: link.redact(printed.trim()).slice(-TAIL_CHARS),
  };
}

function notStarted(
  link: Link,
  run: RemoteRun,
  { user, nonce }: Pick<WrapOptions, 'user' | 'nonce'>,
  label: string,
  result: ExecResult,
): Error {
  const { address, username } = link.target;
  const { isSwitching, seen } = progressOf(link, run, nonce);
  const isRefused = isSwitching || (run.isScriptSent && NOEXEC.test(seen));
  if (!isRefused) return commandNotStarted(link.target, label, result.exitCode, seen);
  if (run.isSudoRejected) return sudoPassword(address, username);
  const paused = run.prompts > 0 && !run.isPasswordSent ? pausedError('sudo', link.target) : undefined;
  return paused ?? noSudo(address, username, user, seen);
}

function check(link: Link, label: string, options: FeedOptions, result: ExecResult): void {
  if (options.partial) return;
  const tail = link.redact(result.stderr.slice(-TAIL_CHARS)).trim();
  if (result.cancelled) throw cancelled(link.address, label);
  if (result.timedOut)
    throw (options.untilStalled ? stalled : timedOut)(link.address, label, options.timeoutMs, tail);
  if (result.exitCode === 0 || (options.check === false && result.exitCode !== null)) return;
  const how = result.signal ?? (result.exitCode === null ? 'no exit status' : `exit ${result.exitCode}`);
  throw commandFailed(link.address, label, how, result.exitCode, tail);
}

function shorten(command: string): string {
  const first = command.trim().split('\n', 1)[0] ?? '';
  return first.length > 120 ? `${first.slice(0, 117)}...` : first;
}
