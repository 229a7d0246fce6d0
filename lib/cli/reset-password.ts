import { show } from '@/lib/core/show';
import { pick } from '@/lib/core/text';
import { updateUser } from '@/lib/identity/auth/update-user';
import { auditingRefusal } from '@/lib/platform/audit/denied';
import { db } from '@/lib/platform/db/client';
import { lockDirectory } from '@/server/database/lock.mjs';
import { migrate } from '@/server/start.mjs';
import { existingDataDirectory, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { localActor } from './local-actor';
import { newPassword } from './new-password';
import { printable } from './printable';
import { UsageError } from './usage-error';

/** Sets a user's password, enables the account and lifts its hold, for when no administrator can sign in. */
export async function resetPassword({ argument: name, flags, locale }: Invocation): Promise<number> {
  if (name === undefined)
    throw new UsageError({
      en: 'usage: deck reset-password USER < file-with-the-password',
      zh: '用法：deck reset-password USER < 密码文件',
    });
  const dataDir = existingDataDirectory(flags);
  keepOwner(dataDir);
  process.env.DECK_DATA = dataDir;
  if (!migrate(appDir, { ...process.env, DECK_DATA: dataDir })) return 1;
  lockDirectory(dataDir);
  const attempt = { action: 'user.update', objectType: 'user', objectName: show(name) } as const;
  const actor = localActor('reset-password', flags);
  await auditingRefusal(actor, attempt, async () => {
    const user = await db().user.findUnique({ where: { username: name.toLowerCase() } });
    if (!user)
      throw new UsageError({ en: `There is no user ${show(name)}.`, zh: `用户 ${show(name)} 不存在。` });
    const password = await newPassword(locale);
    await updateUser({ id: user.id, password, disabled: false }, actor);
  });
  const done = {
    en: `${name} has a new password and is signed out everywhere. All their API tokens are revoked.`,
    zh: `已重置 ${name} 的密码，其所有会话均已退出，API 令牌均已吊销。`,
  };
  console.log(printable(pick(done, locale)));
  return 0;
}
