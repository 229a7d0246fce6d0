import 'server-only';
import { testClusterAccount } from '@/lib/cluster/installations/sessions/fix-login';
import { consoleAccount, hasPublishedPassword } from '@/lib/cluster/records/console-account';
import { rejectedLogins } from '@/lib/cluster/records/rejected-logins';
import type { UpdateDraftInput } from '@/lib/cluster/records/schemas';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';

const REJECTED = ['DDB-AUTH', 'DDB-NO-PRIVILEGE'];

const notSaved = (user: string): Text => ({
  en: `Nothing was saved, and Deck still uses the account ${user}. Enter the name and current password of a DolphinDB administrator.`,
  zh: `未保存任何内容，Deck 仍使用账户 ${user}。请填写一个 DolphinDB 管理员的用户名及其当前密码。`,
});

const passwordNeeded = (): AppError =>
  new AppError('ACCOUNT-PASSWORD-NEEDED', {
    en: 'Deck cannot switch to another DolphinDB account without its password.',
    zh: '缺少密码，Deck 无法改用其他 DolphinDB 账户。',
    remedy: { en: 'Give the account’s name and password together.', zh: '请同时提供账户名和密码。' },
    fields: { consolePassword: { en: 'Enter this account’s password.', zh: '请输入该账户的密码。' } },
  });

/** Deck can warn of the default password, and replace it, only on the account that it uses. */
async function requireOwnPassword(id: string, user: string): Promise<void> {
  if (!(await hasPublishedPassword(id))) return;
  if ((await rejectedLogins(id)).some(({ kind }) => kind === 'dolphindb')) return;
  throw new AppError('ACCOUNT-DEFAULT-PASSWORD', {
    en: `Deck uses the DolphinDB account ${user}, which still has the default password. You must change that password before Deck can switch to another account.`,
    zh: `Deck 当前使用的 DolphinDB 账户 ${user} 仍是默认密码。须先修改该密码，才能改用其他账户。`,
    remedy: {
      en: 'Click “Set a new password…” in the warning at the top of the cluster’s pages, then try again.',
      zh: '请先在集群页面顶部的警告中点击“设置新密码…”，然后重试。',
      targets: ['POST /clusters/{clusterId}/account/password'],
    },
  });
}

/** Tests an account before it replaces that of a deployed cluster, because Deck may hold the only copy of the old password. */
export async function testNewAccount(input: UpdateDraftInput, actor: Actor): Promise<void> {
  const { id, consolePassword: password } = input;
  if (!password && input.consoleUser === undefined) return;
  const { deployedAt, consoleUser } = await db().cluster.findUniqueOrThrow({ where: { id } });
  if (!deployedAt) return;
  const user = input.consoleUser ?? consoleUser;
  if (!password && user === consoleUser) return;
  if (!password) throw passwordNeeded();
  if (user !== consoleUser) await requireOwnPassword(id, consoleUser);
  try {
    await testClusterAccount(id, { user, password }, actor);
  } catch (error) {
    const { code, text, detail } = toAppError(error);
    if (REJECTED.includes(code))
      throw new AppError(code, { ...text, ...detail, remedy: notSaved(consoleUser) });
    // A stopped cluster cannot test it. Without a readable stored password, there is nothing to lose.
    if (await consoleAccount(id, []).catch(() => undefined)) throw error;
  }
}
