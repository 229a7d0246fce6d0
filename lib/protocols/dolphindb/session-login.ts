import {
  idOf,
  type Login,
  type LoginSlot,
  pausedRemedy,
  rejectionOf,
  takeLoginSlot,
} from '@/lib/core/access/login-guard';
import { singleton } from '@/lib/core/singleton';
import { isOutdated, outdateLogins, type SignedIn } from './account-changes';
import { within } from './deadline';
import { DdbError, isDdbError } from './errors';
import type { NodePolicy } from './node-policy';
import { graceOf } from './overdue';
import { mayHaveBug, type Since } from './releases';
import { recentForMs, repliesLate } from './reply-times';
import { meteringDelay } from './scan-time';
import { callTimeout, cancelled } from './transport-errors';

/** DolphinDB documents locked accounts and expired passwords, but not their error texts. */
export const ACCOUNT_BLOCKED = /\b(?:locked|blocked|password\b.*\bexpired|too many (?:failed|login))\b/i;

/** Concurrent logins can crash a server with `enhancedSecurityVerification`. 3.00.1.4 fixes that, but no 3.00.2 release lists the fix. */
const CONCURRENT_LOGINS: Since = ['3.00.3'];
/** A login that has queued for this long may use a spare lane. */
const OVERTAKE_MS = 1000;
/** Covers a login's usual limit and its grace period. */
const SLOT_MS = 60_000;
/** A slow node is not asked to check the same password on the same session again within this time. */
const SIGNED_IN_MS = 60_000;

/** The last secret that each cluster accepted for each user. */
const accepted = singleton('accepted-logins', () => new Map<string, string>());
const accountOf = ({ scope, user }: Login): string => `${scope} ${user}`;

type Target = Pick<NodePolicy, 'clusterId' | 'versions' | 'isController'> & { site: string };

export function isStillSignedIn(
  { site, signedIn }: { site: string; signedIn: SignedIn | undefined },
  password: string,
): boolean {
  if (signedIn?.password !== password || isOutdated(signedIn)) return false;
  return performance.now() - signedIn.lastAt < (repliesLate(site) ? SIGNED_IN_MS : recentForMs(site));
}

/**
 * A password that has just been changed fails once in each lane, and five failures lock the account. So there are
 * only two spare lanes, for a password that has worked, and one of them is kept for controllers.
 */
async function takeSlot(login: Login, target: Target, signal: AbortSignal): Promise<LoginSlot> {
  const race = new AbortController();
  const ended = AbortSignal.any([signal, race.signal]);
  const spare = target.isController ? [1, 2] : [1];
  const lanes = mayHaveBug(target.versions, CONCURRENT_LOGINS) ? [0] : [0, ...spare];
  const turns = lanes.map(async (lane) => {
    if (lane > 0)
      do await within(new Promise(() => {}), OVERTAKE_MS, ended);
      while (!ended.aborted && accepted.get(accountOf(login)) !== idOf(login));
    ended.throwIfAborted();
    return takeLoginSlot(login, ended, { lane, maxMs: SLOT_MS });
  });
  const first = await Promise.any(turns);
  race.abort();
  for (const turn of turns) turn.then((slot) => slot === first || slot.end()).catch(() => {});
  return first;
}

function rejected(user: string, seen: string, isStored: boolean): DdbError {
  return new DdbError('DDB-AUTH', {
    en: `The cluster rejected the password of ${user}.`,
    zh: `集群拒绝了 ${user} 的密码。`,
    seen,
    remedy: isStored
      ? pausedRemedy
      : {
          en: 'Check the DolphinDB account and password that Deck uses for this cluster.',
          zh: '请检查 Deck 连接该集群所用的 DolphinDB 账户和密码。',
        },
  });
}

function rejectionIn(error: unknown): string | undefined {
  if (!isDdbError(error, 'DDB-AUTH', 'DDB-ERROR', 'DDB-NO-PRIVILEGE')) return undefined;
  const { seen = '' } = error.detail;
  return error.code === 'DDB-AUTH' || ACCOUNT_BLOCKED.test(seen) ? seen : undefined;
}

/**
 * Sends a password unless the cluster has rejected it before; throws DDB-AUTH either way.
 * An error that `send` returns is no verdict on the password.
 * Rejections by a cluster that is not stored are not remembered: only users try those.
 */
export async function guardedLogin<T>(
  target: Target,
  { user, password }: { user: string; password: string },
  { timeoutMs, signal }: { timeoutMs: number; signal: AbortSignal | undefined },
  send: () => Promise<T>,
): Promise<T> {
  const { site, clusterId } = target;
  const login: Login = { kind: 'dolphindb', scope: clusterId ?? site, user, secret: password };
  // The previous login in the queue may take its full timeout.
  const waitMs = Math.ceil(2 * (timeoutMs + graceOf(site, 'constant', timeoutMs)));
  const wait = new AbortController();
  const timer = setTimeout(() => wait.abort(), waitMs);
  const turn = takeSlot(login, target, signal ? AbortSignal.any([wait.signal, signal]) : wait.signal);
  const slot = await meteringDelay(site, turn)
    .catch(() => {
      throw signal?.aborted ? cancelled(site) : callTimeout(site, 'login', waitMs, false);
    })
    .finally(() => clearTimeout(timer));
  try {
    const earlier = rejectionOf(login);
    if (earlier) throw rejected(user, earlier.seen, true);
    if (signal?.aborted) throw cancelled(site);
    const outcome = await send().catch(async (error: unknown) => {
      const seen = rejectionIn(error);
      if (seen === undefined) throw error;
      if (accepted.get(accountOf(login)) === idOf(login)) {
        accepted.delete(accountOf(login));
        outdateLogins(login.scope);
      }
      if (clusterId) await slot.reject(seen);
      throw rejected(user, seen, clusterId !== undefined);
    });
    if (clusterId && !isDdbError(outcome)) accepted.set(accountOf(login), idOf(login));
    return outcome;
  } finally {
    slot.end();
  }
}
