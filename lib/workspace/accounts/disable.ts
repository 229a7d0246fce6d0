// Disables an account, and enables it again with a new password.
import 'server-only';
import { madePassword, passwordRules } from '@/lib/cluster/records/password';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { accessTokens } from '@/lib/protocols/dolphindb/access-tokens';
import { resetServerPassword } from '@/lib/protocols/dolphindb/accounts';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { userLocks } from '@/lib/protocols/dolphindb/user-locks';
import { liftOwnLock, lockAccount } from './account-lock';
import { ASK, audited, onAccount } from './change';
import { proofOf } from './disabled-proof';
import { disabledRecords, saveRecord } from './disabled-record';
import { remainingAccess } from './remaining-access';
import { revokeTokens } from './revoke-tokens';
import type { AccountRef, DisableResult, DisableReview, NewPassword } from './types';

const unfinished = {
  password: { en: 'The old password may still work.', zh: '原密码可能仍然有效。' },
  lock: { en: 'The account may not be locked.', zh: '账户可能未被锁定。' },
  tokens: { en: 'Its access tokens may still work.', zh: '其访问令牌可能仍然有效。' },
} satisfies Record<string, Text>;

type Step = keyof typeof unfinished;

function partlyDisabled(name: string, failures: Map<Step, AppError>): AppError {
  const opening: Text = {
    en: `The account ${name} is only partly disabled.`,
    zh: `账户 ${name} 仅部分停用。`,
  };
  const sentences = [...failures].map(([step, { text }]) => joinTexts(unfinished[step], text));
  const seen = [...failures.values()].flatMap(({ detail }) => detail.seen ?? []);
  return new AppError('ACCOUNT-PARTLY-DISABLED', {
    ...sentences.reduce((all, each) => joinTexts(all, each), opening),
    ...(seen.length > 0 && { seen: seen.join('\n') }),
    remedy: {
      en: 'Resolve the cause, and disable the account again. If new tokens keep appearing, close the account’s sessions first.',
      zh: '请排除原因后重新停用该账户。如果不断出现新令牌，请先关闭该账户的会话。',
    },
  });
}

/** Returns what disabling an account would do. Changes nothing. Throws like `resetAccountPassword`. */
export async function reviewDisable(account: AccountRef): Promise<DisableReview> {
  const { spec } = await resolveCluster(account.clusterId);
  return onAccount(account, async (session) => ({
    tokens: (await accessTokens(session, account.name, ASK))
      .filter(({ usable }) => usable)
      .map(({ id, description, createdAt, expiresAt }) => ({ id, description, createdAt, expiresAt })),
    canLock: (await userLocks(session, ASK)) !== undefined,
    remaining: await remainingAccess(session, spec),
  }));
}

/** Like `disableAccount`, without its audit entry and its checks of change control. */
export async function disable(account: AccountRef, details: Record<string, unknown>): Promise<DisableResult> {
  const { clusterId, name } = account;
  const { spec } = await resolveCluster(clusterId);
  const remaining = await onAccount(account, (session) => remainingAccess(session, spec));
  const before = (await disabledRecords(clusterId)).get(name);
  await saveRecord(account, { state: 'partial' });

  // Each step takes some access away, so a failure does not stop the others. A timeout closes only its own session.
  const failures = new Map<Step, AppError>();
  const attempt = <T>(step: Step, work: (session: DdbSession) => Promise<T>): Promise<T | undefined> =>
    onAccount(account, work).catch((error: unknown) => void failures.set(step, toAppError(error)));
  const revoked = new Set<string>();
  await attempt('password', async (session) => {
    const password = madePassword(passwordRules(spec));
    await resetServerPassword(session, name, password);
    await saveRecord(account, { proof: proofOf(clusterId, password) });
  });
  const locked = (await attempt('lock', (session) => lockAccount(session, account))) ?? false;
  // Last, because until now the password could create more tokens.
  await attempt('tokens', (session) => revokeTokens(session, name, revoked));

  const revokedTokens = [...revoked];
  if (revoked.size > 0) details.revokedTokens = revokedTokens;
  if (locked) details.accountLocked = true;
  if (failures.size === 0) return { revokedTokens, locked, remaining };
  const refusal = failures.get('password');
  // Nothing has changed, as for an account that does not exist.
  if (isDdbError(refusal, 'DDB-ERROR', 'DDB-NO-PRIVILEGE') && !locked && revoked.size === 0) {
    await saveRecord(account, { state: before?.state });
    throw refusal;
  }
  const error = partlyDisabled(name, failures);
  details.code = error.code;
  details.unfinished = [...failures.keys()].map((step) => unfinished[step]);
  throw error;
}

/**
 * Gives an account a random password, locks it if the server can, and revokes its access tokens. Repeating it is
 * harmless. Throws like `resetAccountPassword`, and ACCOUNT-PARTLY-DISABLED if a step failed or could not be verified.
 */
export function disableAccount(account: AccountRef, actor: Actor): Promise<DisableResult> {
  const details = {};
  return audited('account.disable', { ...account, details, record: { state: 'disabled' } }, actor, () =>
    disable(account, details),
  );
}

function stillLocked(name: string, { text, detail }: AppError): AppError {
  return new AppError('ACCOUNT-STILL-LOCKED', {
    ...joinTexts(
      {
        en: `The account ${name} has the new password, but may still be locked.`,
        zh: `账户 ${name} 的密码已重设，但账户可能仍处于锁定状态。`,
      },
      text,
    ),
    seen: detail.seen,
    remedy: {
      en: 'Resolve the cause, and set a new password again. Deck then lifts its lock.',
      zh: '请排除原因后再次重设密码，Deck 随即会解除其设置的锁定。',
    },
  });
}

/**
 * Sets a new password for a cluster account, and lifts Deck's lock. Throws like `accountsOf`, ACCOUNT-OWN for Deck's
 * account, and ACCOUNT-STILL-LOCKED.
 */
export function resetAccountPassword({ password, ...account }: NewPassword, actor: Actor): Promise<void> {
  const details: Record<string, unknown> = {};
  return audited(
    'account.password',
    { ...account, details, record: { state: undefined } },
    actor,
    async () => {
      await onAccount(account, (session) => resetServerPassword(session, account.name, password));
      if (!(await disabledRecords(account.clusterId)).get(account.name)?.lock) return;
      await saveRecord(account, { state: 'partial' });
      try {
        if (await onAccount(account, (session) => liftOwnLock(session, account)))
          details.accountLocked = false;
      } catch (cause) {
        const error = stillLocked(account.name, toAppError(cause));
        details.code = error.code;
        throw error;
      }
    },
  );
}
