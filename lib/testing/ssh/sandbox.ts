import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { entering } from '@/e2e/sandbox/hosts/enter';
import { connectHost } from '@/lib/protocols/ssh/connect';
import { probeHostKey } from '@/lib/protocols/ssh/host-key';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';

const run = promisify(execFile);

/** Returns an environment variable of the sandbox that the tests run in. Throws if there is none. */
export function sandboxEnv(name: string): string {
  const value = process.env[name];
  if (!value)
    throw new Error(
      `${name} is not set: run these tests with \`npm run sandbox -- with 3 -- npx vitest run --project integration\``,
    );
  return value;
}

/** Returns the address of the n-th sandbox host, from 0. */
export function sandboxHost(index: number): string {
  const address = sandboxEnv('SANDBOX_HOSTS').split(' ')[index];
  if (!address) throw new Error(`The sandbox has no host number ${index}.`);
  return address;
}

type Account = 'root' | 'ddb' | 'ops' | 'dba';

/**
 * Returns a target for a sandbox account, with the current host key pinned. root and ddb use a key. dba (sudo with
 * password) and ops (no sudo) use a password.
 */
export async function sandboxTarget(index: number, user: Account = 'root'): Promise<SshTarget> {
  const address = sandboxHost(index);
  const { fingerprint } = await probeHostKey(address, 22, { timeoutMs });
  const base = { address, port: 22, username: user, hostKey: fingerprint };
  if (user === 'ops') return { ...base, password: sandboxEnv('SANDBOX_OPS_PASSWORD'), sudo: 'none' };
  if (user === 'dba') {
    const password = sandboxEnv('SANDBOX_DBA_PASSWORD');
    return { ...base, password, sudo: 'password', sudoPassword: password };
  }
  return { ...base, privateKey: readFileSync(sandboxEnv('SANDBOX_KEY'), 'utf8'), sudo: 'nopasswd' };
}

/** Connects to a host with a sandbox account. `change` overrides parts of the target. */
export async function connectAs(
  index: number,
  user?: Account,
  change: Partial<SshTarget> = {},
): Promise<HostConnection> {
  return connectHost({ ...(await sandboxTarget(index, user)), ...change }, { timeoutMs: 60_000 });
}

/** The longest timeout at which a command runs without a watchdog. With longer ones, the host watches the session. */
export const short = { timeoutMs: 20_000 };

/** Runs a shell command as root inside a host, without SSH, and returns its output. */
export async function onHost(index: number, line: string): Promise<string> {
  const {
    words: [enter = '', ...words],
    env,
  } = entering(sandboxHost(index), line);
  return (await run(enter, words, { env })).stdout.trim();
}

/**
 * Returns a shell command that simulates a crash of the pids that `find` prints. It waits until they are gone,
 * because a dying process still responds and holds its port.
 */
export const crash = (find: string) =>
  `for p in $(${find}); do kill -9 $p; while grep -qa . /proc/$p/cmdline 2>/dev/null; do sleep 0.05; done; done`;

/** Injects a fault on a host (e.g. `partition`) or clears one (e.g. `heal`). */
export async function fault(index: number, kind: string, ...args: string[]): Promise<void> {
  await run('bash', [sandboxEnv('SANDBOX_SH'), 'fault', sandboxHost(index), kind, ...args]);
}

/** Only catches hangs. It must never fail a test, however busy the machine is. */
const timeoutMs = 5 * 60_000;

/** Waits until `inspect` returns a truthy value, and returns it. Throws on timeout. */
export async function until<T>(inspect: () => Promise<T>, what: string): Promise<NonNullable<T>> {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    const asked = Date.now();
    const value = await inspect();
    if (value) return value;
    if (Date.now() > deadline) throw new Error(`Not seen within ${timeoutMs} ms: ${what}`);
    // Back off in proportion to the check's duration, so that polling does not starve other tests.
    await sleep(Math.max(100, 2 * (Date.now() - asked)));
  }
}
