import 'server-only';
import { type Actor, about, writeAudit } from '@/lib/audit/write';
import { accessChanged } from '@/lib/auth/grants';
import { db } from '@/lib/db/client';
import type { Text } from '@/lib/text';
import { revokeTokensOf } from '@/lib/tokens/tokens';

const reasons = {
  removed: { en: 'No longer in the directory', zh: '已不在目录中' },
  disabled: { en: 'Disabled in the directory', zh: '已在目录中停用' },
  'no-group': {
    en: 'The user is not in any group that has a role in Deck',
    zh: '不属于任何已分配角色的用户组',
  },
  rejected: { en: 'The provider rejected the refresh token', zh: '身份提供方拒绝了刷新令牌' },
  'provider-off': {
    en: 'This user’s sign-in method was turned off or replaced',
    zh: '该登录方式已关闭或被替换',
  },
  unconfirmed: {
    en: 'The user must sign in again so that Deck can check their group membership',
    zh: '需重新登录以确认所属用户组',
  },
} satisfies Record<string, Text>;
export type Loss = keyof typeof reasons;

/**
 * Disables a user of a directory or provider, and ends their sessions and streams. Their API tokens are revoked,
 * unless the user is only `unconfirmed`. Does nothing if the user has signed in since `confirmedAt`.
 */
export async function endAccess(
  { id, confirmedAt }: { id: string; confirmedAt: Date },
  loss: Loss,
  actor: Actor,
): Promise<void> {
  const ended = await db().$transaction(async (tx) => {
    const user = await tx.user.findFirst({ where: { id, externalIdentity: { confirmedAt } } });
    if (!user) return false;
    const now = new Date();
    if (loss !== 'unconfirmed') await revokeTokensOf(tx, id, actor);
    if (user.disabledAt) return false;
    await tx.user.update({ where: { id }, data: { disabledAt: now } });
    await tx.externalIdentity.update({ where: { id }, data: { removedAt: now, refreshTokenSealed: null } });
    await tx.session.deleteMany({ where: { userId: id } });
    const details = { reason: reasons[loss] };
    await writeAudit(tx, actor, { action: 'user.lose-access', ...about('user', id, user.name), details });
    return true;
  });
  if (ended) await accessChanged(id, actor);
}
