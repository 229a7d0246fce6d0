import { AppError } from '@/lib/core/errors';
import type { Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';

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
