import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';

interface UserChange {
  role?: string | undefined;
  password?: string | undefined;
  disabled?: boolean | undefined;
}

const beyondToken = (field: string, text: Text) =>
  new AppError('ACCESS-TOKEN-LIMIT', {
    ...text,
    fields: { [field]: text },
    remedy: {
      en: 'An administrator must sign in to the console to make this change.',
      zh: '此项修改须由管理员登录控制台完成。',
    },
  });

/**
 * Throws ACCESS-TOKEN-LIMIT for a change to a user that could turn a token into a session, in which its holder could
 * create tokens or approve as a second user. `before` is absent for a new user.
 */
export function requireWithinToken(
  actor: Actor,
  change: UserChange,
  before?: { id: string; role: string; disabledAt: Date | null },
): void {
  if (!actor.token) return;
  if (change.password !== undefined)
    throw beyondToken('password', {
      en: 'An API token cannot set a user’s password. Leave out the field password.',
      zh: 'API 令牌不能设置用户密码。请去掉 password 字段。',
    });
  if (before && before.id === actor.userId)
    throw beyondToken('userId', {
      en: 'An API token cannot change its owner’s account.',
      zh: 'API 令牌不能修改其所有者的账户。',
    });
  // Such a user can set any password.
  if ((change.role ?? before?.role) !== 'administrator') return;
  const isPromoted = before?.role !== 'administrator';
  if (isPromoted || (before?.disabledAt && change.disabled === false))
    throw beyondToken(isPromoted ? 'role' : 'disabled', {
      en: 'An API token cannot appoint or enable an administrator of all clusters.',
      zh: 'API 令牌不能任命或启用所有集群的管理员。',
    });
}

/** Throws ACCESS-TOKEN-LIMIT for a token that was created without the right to run scripts. */
export async function requireScriptRight({ token }: Actor): Promise<void> {
  if (!token || (await db().apiToken.count({ where: { id: token.id, runsScripts: true } })) > 0) return;
  throw new AppError('ACCESS-TOKEN-LIMIT', {
    en: `The API token ${token.name} was created without the right to run scripts.`,
    zh: `API 令牌 ${token.name} 创建时未授予执行脚本的权限。`,
    remedy: {
      en: 'Use “New token” under My account → API tokens, with the operator or administrator role, and select “Can run scripts”. An existing token cannot get this right.',
      zh: '请在“我的账户 → API 令牌”页新建令牌，选择操作员或管理员角色，并勾选“允许执行脚本”。已有令牌无法追加该权限。',
    },
  });
}
