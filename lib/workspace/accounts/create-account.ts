import 'server-only';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { createServerAccount, serverHolder } from '@/lib/protocols/dolphindb/accounts';
import { version } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { ASK, audited, ifFree, NO_RECORD } from './change';
import { setRight } from './change-right';
import { noSuchAccount } from './no-such-account';
import { namesOf } from './objects';
import { permissionLine, permissionsOn } from './presets';
import { requireVersion } from './require-version';
import { FINER_RIGHTS } from './rights';
import type { NewAccount, Verified } from './types';

const refusal = (code: string, field: keyof NewAccount, text: Text, remedy: Text): AppError =>
  new AppError(code, { ...text, remedy, fields: { [field]: text } });

/** Throws unless the account can get the access that was chosen. */
async function requirePossible(leader: DdbSession, input: NewAccount): Promise<void> {
  const { clusterId, access, databases, isAdmin } = input;
  if (access && isAdmin)
    throw refusal(
      'ACCOUNT-RIGHT',
      'access',
      {
        en: 'A cluster administrator can grant any permission, so it cannot be limited to Read-only or Writer.',
        zh: '集群管理员可以授予任何权限，因此无法限制为只读或读写。',
      },
      { en: 'Choose one or the other.', zh: '请只选择其中一项。' },
    );
  if (!databases) return;
  if (!access)
    throw refusal(
      'ACCOUNT-RIGHT',
      'access',
      { en: 'Databases were chosen, but no access to them.', zh: '已选择数据库，但未选择访问权限。' },
      { en: 'Choose read-only or writer.', zh: '请选择只读（read-only）或读写（writer）。' },
    );
  // Older servers could only be given today's tables, one by one.
  requireVersion((await version(leader, ASK)).number, FINER_RIGHTS, {
    en: 'Access to chosen databases',
    zh: '按数据库授权',
  });
  const names = await namesOf(clusterId, leader, 'database');
  const missing = databases.find((database) => !names.includes(database));
  if (missing !== undefined)
    throw refusal(
      'ACCOUNT-RIGHT-OBJECT',
      'databases',
      {
        en: `The cluster has no database named ${show(missing)}. The account was not created.`,
        zh: `集群中不存在数据库 ${show(missing)}，账户未创建。`,
      },
      {
        en: 'Give the whole path of an existing database, such as dfs://trades.',
        zh: '请填写已有数据库的完整路径，例如 dfs://trades。',
      },
    );
}

function partlyGranted(name: string, granted: string[], missing: string[], cause: unknown): AppError {
  const { text, detail } = toAppError(cause);
  return new AppError('ACCOUNT-PARTLY-GRANTED', {
    en: `The account ${name} was created and can sign in. Granted: ${granted.join(', ') || 'nothing'}. Not confirmed: ${missing.join(', ')}. ${text.en}`,
    zh: `账户 ${name} 已创建，可以登录。已授予：${granted.join('、') || '无'}。未确认授予：${missing.join('、')}。${text.zh}`,
    ...(detail.seen && { seen: detail.seen }),
    remedy: {
      en: 'Do not add the account again. Grant the rest on the Data → Accounts page, or with "deck accounts grant".',
      zh: '请勿重复添加该账户。请在“数据 → 账户”页授予其余权限，或执行“deck accounts grant”。',
      targets: ['page accounts'],
    },
    cause,
  });
}

/**
 * Creates an account with the chosen access, and reads both back. Throws like `accountsOf`, ACCOUNT-NAME-TAKEN, and
 * ACCOUNT-PARTLY-GRANTED if the account exists but a grant failed.
 */
export async function createAccount(input: NewAccount, actor: Actor): Promise<Verified> {
  const { clusterId, name, groups, isAdmin, access, databases } = input;
  const wanted = access ? permissionsOn(access, databases) : [];
  const granted: string[] = [];
  const details: Record<string, unknown> = { isAdmin, groups, ...(access && { granted }) };
  let verified = true;
  let failure: AppError | undefined;
  await audited('account.create', { clusterId, name, record: NO_RECORD, details }, actor, () =>
    ifFree(input, async (leader, own) => {
      await requirePossible(leader, input);
      await createServerAccount(leader, input);
      try {
        for (const permission of wanted) {
          const result = await setRight(leader, own, { clusterId, name, how: 'grant', ...permission }, {});
          verified &&= result.verified;
          granted.push(permissionLine(permission));
        }
      } catch (error) {
        // The entry still records a creation, because restores rely on it to know the account.
        const notGranted = wanted.slice(granted.length).map(permissionLine);
        details.notGranted = notGranted;
        failure = partlyGranted(name, granted, notGranted, error);
      }
      if (!access && !(await serverHolder(leader, name, ASK))) throw noSuchAccount(name);
    }),
  );
  if (failure) throw failure;
  return { verified };
}
