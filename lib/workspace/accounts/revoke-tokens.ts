import 'server-only';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { accessTokens, revokeAccessToken } from '@/lib/protocols/dolphindb/access-tokens';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { ASK } from './change';

/** A token or an open session can create further tokens while Deck revokes the ones that it has listed. */
const ROUNDS = 3;

/**
 * Revokes an account's tokens, or `only` one of them, until the server no longer lists them as usable. `revoked`
 * receives their ids, even if it throws.
 */
export async function revokeTokens(
  session: DdbSession,
  name: string,
  revoked: Set<string>,
  only?: string,
): Promise<void> {
  let refusal: AppError | undefined;
  for (let round = 0; ; round++) {
    const usable = (await accessTokens(session, name, ASK))
      .filter(({ id, usable }) => usable && id === (only ?? id))
      .map(({ id }) => id);
    for (const id of usable) revoked.delete(id);
    if (usable.length === 0) return;
    if (round === ROUNDS)
      throw new AppError('ACCOUNT-TOKENS-LEFT', {
        en: `These access tokens are still valid: ${usable.join(', ')}.`,
        zh: `以下访问令牌仍然有效：${usable.join('、')}。`,
        seen: refusal && (refusal.detail.seen ?? refusal.text.en),
        remedy: {
          en: 'Close the account’s sessions, because they can create tokens. Then disable the account again.',
          zh: '该账户的会话可以创建令牌，请先关闭这些会话，再重新停用该账户。',
        },
      });
    for (const id of usable) {
      try {
        await revokeAccessToken(session, id, ASK);
        revoked.add(id);
      } catch (error) {
        if (!session.open || isDdbError(error, 'DDB-NOT-LEADER', 'DDB-NOT-READY')) throw error;
        refusal = toAppError(error);
      }
    }
  }
}
