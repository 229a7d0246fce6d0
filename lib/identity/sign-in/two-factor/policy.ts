import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { endStreamsOf } from '@/lib/identity/auth/streams';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { writeSetting } from '@/lib/platform/db/write-setting';
import { storedSetting } from '@/lib/platform/settings/store';
import { TwoFactorPolicy } from '../schemas';
import { savedPolicy } from '../words';

const key = 'two-factor';

export async function twoFactorPolicy(): Promise<TwoFactorPolicy> {
  return TwoFactorPolicy.catch('optional').parse(await storedSetting(key));
}

const covers = (policy: TwoFactorPolicy, source: string) =>
  policy === 'everyone' || (policy === 'passwords' && source !== 'oidc');

/** Returns whether users who sign in through `source` must have a second factor. */
export const mustUseTwoFactor = async (source: string): Promise<boolean> =>
  covers(await twoFactorPolicy(), source);

/** Sets who must use a second factor, and signs out those among them who have none. Throws TWO-FACTOR-SELF if that includes the caller. */
export async function saveTwoFactorPolicy(value: TwoFactorPolicy, actor: Actor): Promise<void> {
  const before = await twoFactorPolicy();
  const signedOut = await db().$transaction(async (tx) => {
    const without = await tx.user.findMany({ where: { twoFactor: null }, orderBy: { id: 'asc' } });
    const ids = without.filter(({ source }) => covers(value, source)).map(({ id }) => id);
    if (ids.some((id) => id === actor.userId))
      throw new AppError('TWO-FACTOR-SELF', {
        en: 'Set up two-factor sign-in for yourself before you require it for other users.',
        zh: '请先为自己设置双重认证，再要求其他用户使用。',
      });
    await writeSetting(tx, key, value, actor.userName);
    await tx.session.deleteMany({ where: { userId: { in: ids } } });
    const change = { before: savedPolicy(before), after: savedPolicy(value) };
    await writeAudit(tx, actor, { action: 'sign-in.two-factor', ...about('setting', key, key), change });
    return ids;
  });
  for (const id of signedOut) endStreamsOf(id);
}
