import { setTimeout as sleep } from 'node:timers/promises';
import type { ExecChannel } from './exec-channel';
import type { Link } from './link';
import { takeHostSlot, VERDICT_MS } from './logins';
import { type FeedOptions, RemoteRun } from './remote-run';
import type { WrapOptions } from './wrap';

/**
 * Opens a command's channel and starts reading it. Commands that give sudo a password start one at a time on each host, and not at all once sudo has
 * rejected it: that throws SSH-SUDO-PASSWORD.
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
    if (slot)
      void run.sudoAnswered.then(() =>
        run.isSudoRejected ? slot.reject('sudo: incorrect password') : slot.end(),
      );
    return run;
  } catch (error) {
    slot?.end();
    throw error;
  }
}

/** Waits for sudo's response to a password that it already has. Leaving earlier would hide a failed attempt. */
export async function awaitSudo(run: RemoteRun): Promise<void> {
  if (run.prompts > 0) await Promise.race([run.sudoAnswered, sleep(VERDICT_MS, undefined, { ref: false })]);
}
