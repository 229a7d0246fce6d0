import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { rights } from './rights';
import type { RightChange } from './types';

/** Splits the name of a shared table or stream engine: `name@node`, `node:name` or, on a standalone server, `name`. */
export function sharedName(object: string): { name: string; alias: string | undefined } {
  const { name = object, alias } =
    (/^(?<name>.+)@(?<alias>[\w-]+)$/.exec(object) ?? /^(?<alias>[\w-]+):(?<name>\w+)$/.exec(object))
      ?.groups ?? {};
  return { name, alias };
}

const refusal = ({ en, zh, ...rest }: Text & { remedy?: Text }): AppError =>
  new AppError('ACCOUNT-RIGHT', { en, zh, ...rest, fields: { object: { en, zh } } });

/**
 * Returns the `objs` argument of grant, deny or revoke, or an empty string to omit it. Throws ACCOUNT-RIGHT for
 * input that servers do not accept.
 */
export function objectOf({ how, right, object }: Pick<RightChange, 'how' | 'right' | 'object'>): string {
  const { scope } = rights[right];
  if (scope === 'cluster') return '';
  const everything = object === '' || object === '*';
  if (everything && scope === 'computeGroup' && how !== 'revoke')
    throw refusal({
      en: `The ${right} permission needs the name of a compute group.`,
      zh: `${right} 权限的对象须为计算组名。`,
      remedy: { en: 'Set it for each compute group in turn.', zh: '请逐个计算组设置。' },
    });
  // Servers before 2.00.9 take no object for these two.
  if (everything) return right === 'DB_OWNER' || right === 'DB_MANAGE' ? '' : '*';
  if (scope === 'prefix' && how === 'deny')
    throw refusal({
      en: `You cannot deny ${right} for specific databases. You can deny it only for all databases.`,
      zh: `不能针对指定数据库禁止 ${right} 权限，只能对全部数据库禁止。`,
      remedy: {
        en: 'To deny the permission on all databases, enter *. If you only want to undo an earlier grant on a database prefix, revoke that grant instead.',
        zh: '如需禁止该权限，请填写 *（全部数据库）。如需去掉按数据库名前缀授予的权限，请改用撤销。',
      },
    });
  if (scope === 'prefix' && how === 'grant' && !object.endsWith('*'))
    throw refusal({
      en: `The ${right} permission needs a database prefix that ends in *, such as dfs://research*.`,
      zh: `${right} 权限的对象须为以 * 结尾的数据库名前缀，例如 dfs://research*。`,
    });
  return object;
}
