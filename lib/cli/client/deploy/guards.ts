import { AppError } from '@/lib/core/errors/errors';
import type { Context } from '../context';
import { EXIT, failure } from '../failure';
import { compare, differs, type Existing } from './compare';
import type { Wanted } from './wanted';

/** Throws unless the token can store the whole file, and the file may replace the draft that has its name. */
export async function requireMayStore(
  wanted: Wanted,
  draft: Existing | undefined,
  context: Context,
): Promise<void> {
  const { role } = await context.api.get<{ role: string | null }>('/token');
  if (role !== 'administrator' && (role !== 'operator' || wanted.policies.length > 0)) {
    const error = new AppError('DEPLOY-ROLE', {
      en: 'This token’s role is too low for this file. Nothing was changed.',
      zh: '此令牌的角色不足以部署该文件，未做任何变更。',
      remedy: {
        en: 'Use a token for all clusters. It needs the operator role, or the administrator role if the file has backupPolicies.',
        zh: '请使用适用于全部集群的令牌，角色至少为操作员；文件包含 backupPolicies 时须为管理员。',
      },
    });
    throw failure(error, EXIT.rejected);
  }
  if (draft?.differences.length && !draft.own && !context.flags.force) throw differs(wanted, draft, context);
}

/** Throws if the draft no longer equals the file that was just stored in it. */
export async function requireUnchanged(wanted: Wanted, id: string, context: Context): Promise<void> {
  const draft = await compare({ ...wanted, password: undefined }, id, context);
  if (draft.differences.length === 0) return;
  throw differs(wanted, draft, context, [
    {
      en: 'Another command or user has just changed the draft, so this command started nothing. Agree on one file, and repeat the command.',
      zh: '草稿刚被其他命令或用户修改，因此本命令未启动任何任务。请确定使用哪个文件后重新执行命令。',
    },
  ]);
}
