import { type Login, pausedRemedy, rejectionOf, takeLoginSlot } from '@/lib/core/login-guard';
import { DdbError, isDdbError } from './errors';
import { callTimeout } from './transport-errors';

/** DolphinDB documents locked accounts and expired passwords, but not their error texts. */
const ACCOUNT_BLOCKED = /\b(?:locked|blocked|password\b.*\bexpired|too many (?:failed|login))\b/i;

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
 * Sends a password unless the cluster has rejected it before; throws DDB-AUTH either way. Logins to one cluster go one at a time, because concurrent ones
 * could crash servers before 3.00.1.4 with `enhancedSecurityVerification`. Rejections by a cluster that is not stored are not remembered: only users try those.
 */
export async function guardedLogin(
  { site, clusterId }: { site: string; clusterId: string | undefined },
  { user, password }: { user: string; password: string },
  timeoutMs: number,
  send: () => Promise<unknown>,
): Promise<void> {
  const login: Login = { kind: 'dolphindb', scope: clusterId ?? site, user, secret: password };
  // The previous login in the queue may take its full timeout.
  const waitMs = Math.ceil(2 * timeoutMs);
  const slot = await takeLoginSlot(login, AbortSignal.timeout(waitMs)).catch(() => {
    throw callTimeout(site, 'login', waitMs, false);
  });
  try {
    const earlier = rejectionOf(login);
    if (earlier) throw rejected(user, earlier.seen, true);
    await send().catch(async (error: unknown) => {
      const seen = rejectionIn(error);
      if (seen === undefined) throw error;
      if (clusterId) await slot.reject(seen);
      throw rejected(user, seen, clusterId !== undefined);
    });
  } finally {
    slot.end();
  }
}
