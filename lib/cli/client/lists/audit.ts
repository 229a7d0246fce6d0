import type { AuditEntry } from '@/lib/api/requests/audit';
import { actorName } from '@/lib/core/format/actor-name';
import type { Locale, Text } from '@/lib/core/text';
import { outcomeWords } from '@/lib/platform/audit/outcomes';
import { auditRemarks } from '@/lib/platform/audit/sentences';
import type { ClientCommand } from '../context';
import { listCommand, timeOf } from './list';

const outcomes: Record<string, Text> = { ...outcomeWords, ok: { en: 'ok', zh: '成功' } };

const actionOf = (entry: AuditEntry, locale: Locale): string =>
  [entry.summary[locale], ...auditRemarks(entry, locale)].join(' · ');

export const audit: ClientCommand = (argument, context) => {
  const { search } = context.flags;
  return listCommand<AuditEntry>({
    key: 'audit',
    limit: 50,
    read: ({ api, cluster, most }) => api.list('/audit', { clusterId: cluster?.id, search }, most),
    columns: [
      [{ en: 'TIME', zh: '时间' }, ({ at }) => timeOf(at)],
      [{ en: 'USER', zh: '用户' }, ({ userName }) => actorName(userName)],
      [{ en: 'RESULT', zh: '结果' }, ({ outcome }) => outcomes[outcome] ?? outcome],
      [{ en: 'ACTION', zh: '操作' }, (entry) => ({ en: actionOf(entry, 'en'), zh: actionOf(entry, 'zh') })],
    ],
    remark: [{ en: 'NOTE', zh: '备注' }, ({ note }) => note],
    empty: search
      ? { en: 'No entries match.', zh: '没有符合条件的记录。' }
      : { en: 'There are no audit entries that this token can see.', zh: '没有该令牌可见的审计记录。' },
  })(argument, context);
};
