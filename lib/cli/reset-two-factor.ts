import { show } from '@/lib/core/show';
import { pick } from '@/lib/core/text';
import { resetTwoFactor } from '@/lib/identity/sign-in/two-factor/remove';
import { auditingRefusal } from '@/lib/platform/audit/denied';
import { db } from '@/lib/platform/db/client';
import { lockDirectory } from '@/server/database/lock.mjs';
import { migrate } from '@/server/start.mjs';
import { existingDataDirectory, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { localActor } from './local-actor';
import { printable } from './printable';
import { UsageError } from './usage-error';

/** Removes a user's second factor, for when no administrator can sign in. */
export async function resetSecondFactor({ argument: name, flags, locale }: Invocation): Promise<number> {
  if (name === undefined)
    throw new UsageError({ en: 'usage: deck reset-two-factor USER', zh: '用法：deck reset-two-factor USER' });
  const dataDir = existingDataDirectory(flags);
  keepOwner(dataDir);
  process.env.DECK_DATA = dataDir;
  if (!migrate(appDir, { ...process.env, DECK_DATA: dataDir })) return 1;
  lockDirectory(dataDir);
  const attempt = { action: 'two-factor.reset', objectType: 'user', objectName: show(name) } as const;
  const actor = localActor('reset-two-factor', flags);
  await auditingRefusal(actor, attempt, async () => {
    const user = await db().user.findUnique({ where: { username: name.toLowerCase() } });
    if (!user)
      throw new UsageError({ en: `There is no user ${show(name)}.`, zh: `用户 ${show(name)} 不存在。` });
    await resetTwoFactor(user.id, actor);
  });
  const done = {
    en: `Two-factor sign-in has been reset for ${name}. If two-factor sign-in is required, the user must set it up again at their next sign-in.`,
    zh: `已重置 ${name} 的双重认证。如果已强制要求双重认证，该用户下次登录时需重新设置。`,
  };
  console.log(printable(pick(done, locale)));
  return 0;
}
