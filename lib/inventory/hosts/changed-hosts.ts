// Finds out which hosts of a credential accept a new login, with few failed logins.
import 'server-only';
import { recentFailures } from '@/lib/core/access/login-guard';
import { closeAfter } from '@/lib/core/async/closing';
import { type AppError, toAppError } from '@/lib/core/errors/errors';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import { forgetHostRejection, hostRejection, hostScope } from '@/lib/protocols/ssh/logins';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { targetFor } from './target';

type Kind = 'ssh' | 'sudo';

const LIMIT = { timeoutMs: 15_000 };
/** Silent hosts must not hold up the user for longer. Those that were not asked keep their login. */
const ASKING_MS = 45_000;
/** pam_faillock locks an account at the third failure by default. */
const SAFE_FAILURES = 2;
const AT_ONCE = 10;

/** Signs in, and for `sudo` also tests sudo's password. Throws what the login throws. */
export async function signInToHost(kind: Kind, target: SshTarget): Promise<void> {
  await closeAfter(await connectHost(target, LIMIT), async (connection) => {
    // A rule for the DolphinDB user need not allow root, and sudo-rs then refuses without asking for the password.
    const root = (target.workAs ?? target.username) === target.username;
    if (kind === 'sudo') await connection.exec('true', { ...LIMIT, root });
  });
}

/** Makes one login attempt; the audit log gets a row if it fails. */
export async function attempt(
  record: AuditRecord,
  actor: Actor,
  signIn: () => Promise<unknown>,
): Promise<void> {
  try {
    await signIn();
  } catch (error) {
    const details = { ...record.details, code: toAppError(error).code };
    await writeAudit(db(), actor, { ...record, outcome: 'failed', details });
    throw error;
  }
}

interface Correction {
  /** `sudo` if its password changes too. */
  kind: Kind;
  nextOf: (old: SshTarget) => SshTarget;
  /** The one host that the user is repairing, which has accepted the change. Without it, they mean all hosts. */
  proven?: { id: string; target: SshTarget };
  /** A host that accepts the old login cannot accept the new one. */
  isExclusive: boolean;
  actor: Actor;
}

interface Candidate {
  id: string;
  name: string;
  stored: SshTarget;
  hasFailed: boolean;
}

export interface Verdicts {
  /** The ids of the hosts that accept the new login. */
  accepted: string[];
  errors: AppError[];
}

/** Returns whether a host has refused a secret, which a host that is down has not. */
export const isRejection = ({ code }: AppError): boolean =>
  code === 'SSH-AUTH' || code === 'SSH-SUDO-PASSWORD';

const kindOn = (kind: Kind, { sudo }: SshTarget): Kind => (sudo === 'password' ? kind : 'ssh');
const rejectedAt = (target: SshTarget): Date | undefined =>
  (hostRejection('ssh', target) ?? hostRejection(kindOn('sudo', target), target))?.at;
const isPaused = (target: SshTarget): boolean => rejectedAt(target) !== undefined;
const hops = ({ via }: SshTarget): number => (via ? 1 + hops(via) : 0);
const rank = ({ stored, hasFailed }: Candidate): number => (isPaused(stored) ? 0 : hasFailed ? 2 : 1);

/** Returns jump hosts first, then the hosts that need a new login, and last those that may be down. */
async function candidates(credentialId: string, exceptId = ''): Promise<Candidate[]> {
  const hosts = await db().host.findMany({
    where: { credentialId, id: { not: exceptId } },
    orderBy: { createdAt: 'asc' },
    select: { id: true, name: true, lastError: true },
  });
  const found: Candidate[] = [];
  for (const { id, name, lastError } of hosts) {
    const stored = await targetFor(id).catch(() => undefined);
    if (stored) found.push({ id, name, stored, hasFailed: Boolean(lastError) });
  }
  return found.sort((a, b) => hops(a.stored) - hops(b.stored) || rank(a) - rank(b));
}

/**
 * Tries a new login on a credential's hosts, and stores nothing. They may share an account that locks, so they are
 * asked one at a time until two in a row have accepted it, and first with the login that the last one took.
 */
export async function changedHosts(
  credentialId: string,
  { kind, nextOf, proven, isExclusive, actor }: Correction,
): Promise<Verdicts> {
  const verdicts: Verdicts = { accepted: [], errors: [] };
  const changed = new Set(proven ? [hostScope(proven.target)] : []);
  // A jump host may be among the changed ones.
  const routed = (target: SshTarget): SshTarget => ({
    ...(changed.has(hostScope(target)) ? nextOf(target) : target),
    ...(target.via && { via: routed(target.via) }),
  });
  const queue = await candidates(credentialId, proven?.id);
  // While some hosts have rejected the old login, the change may be meant only for them.
  let expectsNew = !proven && !queue.some(({ stored }) => isPaused(stored));
  let inARow = 0;

  async function ask({ id, name, stored }: Candidate): Promise<void> {
    const old = routed(stored);
    const next = nextOf(old);
    const spare = (): number => SAFE_FAILURES - recentFailures(hostScope(next), next.username);
    const refusedAt = rejectedAt(next);
    // A test of the old login must not use up the attempt that the new one needs.
    const testsOld = refusedAt !== undefined || (!expectsNew && (proven !== undefined || spare() !== 1));
    let hasChanged = refusedAt !== undefined && (rejectedAt(old) ?? refusedAt) > refusedAt;
    if (isExclusive && testsOld && !isPaused(old)) {
      await signInToHost(kindOn(kind, old), old).catch(() => undefined);
      hasChanged = isPaused(old);
      if (!hasChanged && !refusedAt) return;
    }
    const tested = kindOn(kind, next);
    // The last attempt before the lock is kept for a password that the user enters for this host.
    const isGuess = proven !== undefined || verdicts.errors.some(isRejection);
    const isPassword = tested === 'sudo' || !next.privateKey;
    if (isGuess && isPassword && spare() <= 0) return;
    // Otherwise the earlier rejection stands, and the guard reports it without sending the password.
    const mayResend = !isPassword || hasChanged || (!isExclusive && spare() > 0);
    if (!proven && mayResend)
      for (const each of new Set(['ssh', tested] as const)) await forgetHostRejection(each, next);
    const details = { account: next.username, kind: tested };
    try {
      await attempt({ action: 'login.new-password', ...about('host', id, name), details }, actor, () =>
        signInToHost(tested, next).catch((error: unknown) => {
          // The password is right, although sudoers does not allow root.
          if (toAppError(error).code !== 'SSH-NO-SUDO') throw error;
        }),
      );
      verdicts.accepted.push(id);
      changed.add(hostScope(next));
      expectsNew = true;
      inARow++;
    } catch (error) {
      verdicts.errors.push(toAppError(error));
      if (!isRejection(toAppError(error))) return;
      expectsNew = false;
      inARow = 0;
    }
  }

  const deadline = performance.now() + ASKING_MS;
  while (queue[0] && performance.now() < deadline) {
    const depth = hops(queue[0].stored);
    const group = queue.slice(0, inARow < 2 ? 1 : AT_ONCE).filter(({ stored }) => hops(stored) === depth);
    await Promise.all(queue.splice(0, group.length).map(ask));
  }
  return verdicts;
}
