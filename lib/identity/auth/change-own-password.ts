import 'server-only';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { authContext } from './auth';
import { Password } from './password';
import { endStreamsOf } from './streams';
import { countTry, forgetTries } from './throttle';

export const ChangeOwnPasswordInput = z.object({ current: z.string().min(1).max(200), next: Password });
export type ChangeOwnPasswordInput = z.infer<typeof ChangeOwnPasswordInput>;

/** Changes the signed-in user's own password and ends all their sessions. Throws PASSWORD-WRONG if the current password is wrong. */
export async function changeOwnPassword(
  userId: string,
  raw: ChangeOwnPasswordInput,
  actor: Actor,
): Promise<void> {
  const input = ChangeOwnPasswordInput.parse(raw);
  const throttled = [`own-password:${userId}`];
  await countTry(throttled);
  const { password } = await authContext();
  const account = await db().account.findFirst({ where: { userId, providerId: 'credential' } });
  if (!account)
    throw new AppError('PASSWORD-EXTERNAL', {
      en: 'You sign in with your company account. Change that account’s password in your company’s system.',
      zh: '您使用企业账户登录，请在企业系统中修改密码。',
    });
  const right = await password.verify({ hash: account.password ?? '', password: input.current });
  if (!right) {
    throw new AppError('PASSWORD-WRONG', {
      en: 'The current password is incorrect.',
      zh: '当前密码不正确。',
    });
  }
  await forgetTries(throttled);
  const hash = await password.hash(input.next);
  await db().$transaction(async (tx) => {
    await tx.account.update({ where: { id: account.id }, data: { password: hash } });
    await tx.session.deleteMany({ where: { userId } });
    await writeAudit(tx, actor, { action: 'user.change-own-password', objectType: 'user', objectId: userId });
  });
  endStreamsOf(userId);
}
