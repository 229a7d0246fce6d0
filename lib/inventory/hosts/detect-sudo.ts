import 'server-only';
import { forgetRejection } from '@/lib/core/access/login-guard';
import { closeAfter } from '@/lib/core/async/closing';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { isInJob } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import { hostLogin } from '@/lib/protocols/ssh/logins';
import { NEEDS_PASSWORD } from '@/lib/protocols/ssh/sudo-errors';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { type FoundSudo, foundSudo, isRejectedBySudo, storeFoundSudo } from './found-sudo';
import { HostFacts } from './probe/facts-schema';
import { targetFor } from './target';

const LIMIT = { timeoutMs: 15_000 };

/** Returns sudo's refusal, if any. A rule for the DolphinDB user need not allow root. */
async function refusalOf(target: SshTarget): Promise<AppError | undefined> {
  const root = (target.workAs ?? target.username) === target.username;
  try {
    await closeAfter(await connectHost(target, LIMIT), (conn) =>
      conn.exec('true', { ...LIMIT, root, label: 'test sudo' }),
    );
    return undefined;
  } catch (error) {
    if (isAppError(error) && ['SSH-NO-SUDO', 'SSH-SUDO-PASSWORD'].includes(error.code)) return error;
    throw error;
  }
}

async function withLoginPassword(target: SshTarget): Promise<FoundSudo> {
  const sudoPassword = target.sudoPassword ?? target.password;
  const trial: SshTarget = { ...target, sudo: 'password', sudoPassword };
  // sshd has just accepted this password, and sudo has not rejected it since the credential was saved.
  await forgetRejection(hostLogin('sudo', trial));
  const refusal = await refusalOf(trial);
  if (!refusal) return 'password';
  return refusal.code === 'SSH-SUDO-PASSWORD' ? 'rejected' : 'none';
}

/** Finds out how a login with `sudo: auto` becomes root on a host, unless that is known. Throws SSH errors. */
export async function detectSudo(hostId: string): Promise<void> {
  const { credential, facts } = await db().host.findUniqueOrThrow({
    where: { id: hostId },
    select: { facts: true, credential: { select: { id: true, sudo: true, username: true } } },
  });
  const { id, sudo, username } = credential;
  if (sudo !== 'auto' || username === 'root') return;
  const before = await foundSudo(id, hostId);
  const hadNoRoot = before === 'none' || HostFacts.safeParse(facts).data?.root === 'no';
  // sudo logs every refusal, so only a user's check asks again.
  if (before && (isInJob() || !hadNoRoot)) return;
  const target = await targetFor(hostId);
  const refusal = await refusalOf({ ...target, sudo: 'nopasswd' });
  if (!refusal) return storeFoundSudo(id, hostId, 'nopasswd');
  if (!target.password || !NEEDS_PASSWORD.test(refusal.detail.seen ?? ''))
    return storeFoundSudo(id, hostId, 'none');
  // One host at a time, and none after a rejection: the hosts may share an account that locks.
  await singleton('sudo-trials', keyedMutex)(id, async () =>
    storeFoundSudo(id, hostId, (await isRejectedBySudo(id)) ? 'rejected' : await withLoginPassword(target)),
  );
}
