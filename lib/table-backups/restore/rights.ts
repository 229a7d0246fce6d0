import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted } from '@/lib/core/text';
import { listed as listedLines } from '@/lib/safety/used-features/check';
import { lineOf } from '@/lib/workspace/accounts/access-changes';
import { accessReturns } from '@/lib/workspace/accounts/older-review';
import type { TableRight } from './args';
import type { RestoreFacts } from './facts';
import { rightsIn } from './returning-access';

const listed = (rights: TableRight[]): string => listedLines(rights.map(lineOf));

/** DolphinDB deletes the permissions on a table or database when it is dropped. */
export function rightsFindings(facts: RestoreFacts, includeGrants: boolean | undefined): Finding[] {
  const { rights: saved = [], withdrawn = [], lacking = [] } = facts.access ?? {};
  const applied = saved.filter(({ allowed }) => !allowed || includeGrants);
  const left = saved.filter((right) => !applied.includes(right));
  return [
    facts.targets.some(({ from, exists }) => !exists && !rightsIn(facts, from)) &&
      finding.warning('RESTORE-RIGHTS-UNKNOWN', {
        en: 'This restore point does not list the permissions on its tables, so new tables start without grants and denials. Users with a wider grant can read them.',
        zh: '该恢复点未记录表的权限，新建的表不带任何授权或禁止权限。拥有更大范围授权的用户可以读取这些表。',
        remedy: {
          en: 'After the restore, set the permissions on the Data → Accounts page.',
          zh: '恢复后请在“数据 → 账户”页设置权限。',
          targets: ['page accounts'],
        },
      }),
    lacking.length > 0 && accessReturns(lacking),
    withdrawn.length > 0 &&
      finding.info('RESTORE-GRANTS-REVOKED', {
        en: `Deck leaves out ${counted(withdrawn.length, 'grant')} of the backup that someone has withdrawn through Deck.`,
        zh: `备份中有 ${withdrawn.length} 项授权已通过 Deck 收回，不会恢复。`,
        seen: listed(withdrawn),
        remedy: {
          en: 'If one is needed after all, grant it on the Data → Accounts page.',
          zh: '如仍需要，请在“数据 → 账户”页重新授权。',
          targets: ['page accounts'],
        },
      }),
    left.length > 0 &&
      finding.warning('RESTORE-GRANTS-SKIPPED', {
        en: `The new tables and databases will lack ${counted(left.length, 'grant')} from the backup, so those users may be refused.`,
        zh: `新建的库表将缺少备份中的 ${left.length} 项授权，相关用户可能无法访问。`,
        seen: listed(left),
        remedy: {
          en: 'Tick “Give recreated tables the grants that they had”, or set includeGrants in the API.',
          zh: '请勾选“为重建的表恢复原有授权”，或在 API 中设置 includeGrants。',
          targets: ['operation table-restore includeGrants'],
        },
      }),
    applied.length > 0 &&
      finding.info('RESTORE-RIGHTS', {
        en: `Deck sets ${counted(applied.length, 'permission')} from the backup on the new tables and databases, for the users and groups that exist.`,
        zh: `Deck 将按备份为新建的库表设置 ${applied.length} 项权限，仅涉及集群中存在的用户和组。`,
        seen: listed(applied),
        remedy: {
          en: 'After the restore, check them on the Data → Accounts page.',
          zh: '恢复后请在“数据 → 账户”页核对这些权限。',
          targets: ['page accounts'],
        },
      }),
  ].filter((each) => each !== false);
}
