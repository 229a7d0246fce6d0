import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { endStreamsOf } from '@/lib/identity/auth/streams';
import { forgetTries } from '@/lib/identity/auth/throttle';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { mustUseTwoFactor } from './policy';
import { codeTries, spendCode } from './verify';

/** Removes the user's own second factor, after checking one of their codes. Throws TWO-FACTOR-REQUIRED. */
export async function turnOffTwoFactor(id: string, code: string, actor: Actor): Promise<void> {
  const { source, name } = await db().user.findUniqueOrThrow({ where: { id } });
  if (await mustUseTwoFactor(source))
    throw new AppError('TWO-FACTOR-REQUIRED', {
      en: 'You cannot turn off two-factor sign-in, because an administrator requires it.',
      zh: '管理员要求使用双重认证，您不能将其关闭。',
    });
  await spendCode(id, code);
  await db().$transaction(async (tx) => {
    await tx.twoFactor.deleteMany({ where: { id } });
    await writeAudit(tx, actor, { action: 'two-factor.turn-off', ...about('user', id, name) });
  });
}

/** Removes another user's second factor and signs them out. Throws TWO-FACTOR-SELF. */
export async function resetTwoFactor(id: string, actor: Actor): Promise<void> {
  if (id === actor.userId)
    throw new AppError('TWO-FACTOR-SELF', {
      en: 'You cannot reset your own two-factor sign-in. Use a recovery code to set up a new authenticator app, or ask another administrator.',
      zh: '不能重置自己的双重认证。请使用恢复码更换身份验证器，或由其他管理员操作。',
    });
  await db().$transaction(async (tx) => {
    const { name } = await tx.user.findUniqueOrThrow({ where: { id } });
    await tx.twoFactor.deleteMany({ where: { id } });
    await tx.session.deleteMany({ where: { userId: id } });
    await forgetTries(codeTries(id), tx);
    await writeAudit(tx, actor, { action: 'two-factor.reset', ...about('user', id, name) });
  });
  endStreamsOf(id);
}
