import { AppError } from '@/lib/core/errors/errors';
import { BUILT_IN } from './types';

/** The error for a name that is not among the accounts that the leader lists. */
export function noSuchAccount(name: string): AppError {
  const builtIn = BUILT_IN.get(name);
  if (builtIn)
    return new AppError('ACCOUNT-BUILT-IN', {
      ...builtIn,
      remedy: {
        en: 'Give each person and application an account of their own on the Data → Accounts page, and change that account.',
        zh: '请在“数据 → 账户”页为人员和应用分别创建账户，再修改相应账户。',
        targets: ['page accounts'],
      },
    });
  return new AppError('ACCOUNT-UNKNOWN', {
    en: `The cluster has no account named ${name}.`,
    zh: `集群中没有名为 ${name} 的账户。`,
    remedy: {
      en: 'Check the name on the Data → Accounts page. The account may have been deleted.',
      zh: '请在“数据 → 账户”页核对名称，该账户可能已被删除。',
      targets: ['page accounts'],
    },
  });
}
