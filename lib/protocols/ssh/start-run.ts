import { type LoginSlot, takeLoginSlot } from '@/lib/core/access/login-guard';
import type { ExecChannel } from './exec-channel';
import type { Link } from './link';
import { hostLogin, pausedError, sharesPassword, takeHostSlot } from './logins';
import { type FeedOptions, RemoteRun } from './remote-run';
import type { SshTarget } from './types';
import type { WrapOptions } from './wrap';

/**
 * Opens a command's channel and starts reading it. Commands that give sudo a password start one at a time on each host, and not at all once sudo or sshd
 * has rejected it: that throws SSH-SUDO-PASSWORD.
 */
export async function startRun(
  link: Link,
  open: () => Promise<ExecChannel>,
  { nonce, as }: Pick<WrapOptions, 'nonce' | 'as'>,
  options: FeedOptions,
  signal?: AbortSignal,
): Promise<RemoteRun> {
  const slot = as === 'sudo-password' ? await takeHostSlot('sudo', link.target, signal) : undefined;
  try {
    const run = new RemoteRun(link, await open(), nonce, as, options);
    if (slot) void answerSudo(link.target, run, slot);
    return run;
  } catch (error) {
    slot?.end();
    throw error;
  }
}

async function answerSudo(target: SshTarget, run: RemoteRun, slot: LoginSlot): Promise<void> {
  await Promise.race([run.sudoAsked, run.sudoAnswered]);
  // sshd must not get the same password meanwhile. Any earlier, this would block the login that a new channel may need.
  const sshSlot =
    run.prompts > 0 && sharesPassword(target) ? await takeLoginSlot(hostLogin('ssh', target)) : undefined;
  if (run.prompts > 0 && !pausedError('sudo', target)) {
    run.sendPassword();
    await run.sudoAnswered;
    if (run.isSudoRejected) void slot.reject('sudo: incorrect password');
  }
  slot.end();
  sshSlot?.end();
  await run.leaveSudo();
}
