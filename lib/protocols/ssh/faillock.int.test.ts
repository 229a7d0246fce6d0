// @needs hosts=1
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { allowRetry } from '@/lib/core/access/login-guard';
import { afterTest } from '@/lib/testing/faults';
import { outcome } from '@/lib/testing/outcome';
import { onHost, sandboxTarget, until } from '@/lib/testing/ssh/sandbox';
import { connectHost } from './connect';
import { openThrough } from './dial';
import { hostScope } from './logins';
import type { HostConnection, SshTarget } from './types';

const PAM = '/etc/pam.d/common-auth';
/** pam_faillock with its defaults: three failures lock the account. */
const STACK = [
  'auth required pam_faillock.so preauth',
  'auth [success=1 default=ignore] pam_unix.so',
  'auth [default=die] pam_faillock.so authfail',
  'auth sufficient pam_faillock.so authsucc',
  'auth requisite pam_deny.so',
];
const long = { timeoutMs: 60_000 };
const asRoot = { ...long, root: true };
let old: SshTarget;

beforeAll(async () => {
  await onHost(
    0,
    `useradd -m rotated; echo 'rotated ALL=(ALL) ALL' >/etc/sudoers.d/rotated; mkdir -p /run/faillock
    cp ${PAM} ${PAM}.kept; printf '%s\\n' '${STACK.join("' '")}' >${PAM}`,
  );
  old = { ...(await sandboxTarget(0, 'dba')), username: 'rotated', password: 'Old-1', sudoPassword: 'Old-1' };
});
afterAll(() =>
  onHost(
    0,
    `mv ${PAM}.kept ${PAM}; rm /etc/sudoers.d/rotated; pkill -KILL -u rotated; userdel -rf rotated; true`,
  ),
);
beforeEach(async () => {
  await onHost(0, 'echo rotated:Old-1 | chpasswd; faillock --user rotated --reset');
  await allowRetry(hostScope(old));
});

const rotate = () => onHost(0, 'echo rotated:New-2 | chpasswd');

async function connect(target: SshTarget): Promise<HostConnection> {
  const connection = await connectHost(target, long);
  onTestFinished(() => connection.close());
  return connection;
}

/** A sudo that still waits could add a failure. */
async function failures(): Promise<number> {
  await until(async () => (await onHost(0, 'pgrep -xc -U rotated sudo || true')) === '0', 'sudo has ended');
  return Number(await onHost(0, "faillock --user rotated | grep -c ' V$' || true"));
}

test('a password that sudo rejects counts once and does not go to sshd, and the new one is accepted', async () => {
  const open = await connect(old);
  await rotate();
  expect(await outcome(open.exec('true', asRoot))).toBe('SSH-SUDO-PASSWORD');
  expect(await outcome(connect(old))).toBe('SSH-AUTH');
  expect(await outcome(openThrough(old, { address: old.address, port: 22 }, long))).toBe('SSH-UNREACHABLE');
  expect(await failures()).toBe(1);
  const renewed = await connect({ ...old, password: 'New-2', sudoPassword: 'New-2' });
  expect((await renewed.exec('id -u', asRoot)).stdout).toBe('0\n');
});

test('commands and logins that start together cause one failure', async () => {
  const open = [await connect(old), await connect(old)];
  await rotate();
  await Promise.allSettled([...open, ...open].flatMap((each) => [each.exec('true', asRoot), connect(old)]));
  expect(await failures()).toBe(1);
});

test('a rejection counts once and is remembered if the connection is closed before it arrives', async () => {
  const open = await connect(old);
  await rotate();
  const command = outcome(open.exec('true', asRoot));
  await until(() => onHost(0, "faillock --user rotated | grep ' V$' || true"), 'PAM has judged');
  open.close();
  await command;
  expect(await outcome(connect(old))).toBe('SSH-AUTH');
  expect(await failures()).toBe(1);
});

test('a rejection counts once where sshd passes on no signals', async () => {
  // Like OpenSSH before 7.9, sshd ignores signals for a forced command.
  const config = '/etc/ssh/sshd_config.d/rotated.conf';
  afterTest(0, `rm -f ${config}; systemctl restart ssh`);
  await onHost(
    0,
    `printf '%s\\n' 'Match User rotated' 'ForceCommand eval "$SSH_ORIGINAL_COMMAND"' >${config}; systemctl restart ssh`,
  );
  const open = await connect(old);
  await rotate();
  expect(await outcome(open.exec('true', asRoot))).toBe('SSH-SUDO-PASSWORD');
  expect(await failures()).toBe(1);
});

test('a command that times out before sudo asks causes no failure', async () => {
  afterTest(0, "sed -i '/pam_exec/d' /etc/pam.d/sudo; rm -f /tmp/sudo-may-ask /tmp/slow-pam");
  await onHost(
    0,
    `echo 'until [ -e /tmp/sudo-may-ask ]; do sleep 0.1; done' >/tmp/slow-pam
    sed -i '1a auth optional pam_exec.so /bin/sh /tmp/slow-pam' /etc/pam.d/sudo`,
  );
  const open = await connect(old);
  expect(await outcome(open.exec('true', { root: true, timeoutMs: 500 }))).not.toBe('done');
  await onHost(0, 'touch /tmp/sudo-may-ask');
  expect(await failures()).toBe(0);
});
