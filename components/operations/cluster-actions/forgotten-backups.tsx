'use client';

import { shownError, useRequest } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';

/** What removing a cluster from Deck means for its table backups. */
export default function ForgottenBackups({ clusterId }: { clusterId: string }) {
  const t = useT();
  const { data, error } = useRequest('getBackupsAtStake', { clusterId }, { gcTime: 0 });
  if (error) return <ErrorNotice error={shownError(error)} />;
  if (!data || data.policies.length + data.locations.length === 0) return null;
  const { policies, locations } = data;
  return (
    <div className="mt-3">
      <Notice kind="warning" title={t({ en: 'Table backups will stop.', zh: '库表备份将停止。' })}>
        {policies.length > 0 ? (
          <p>
            {t({
              en: `Deck deletes these policies, which ends their backups, drills and off-site copies: ${policies.join(', ')}.`,
              zh: `以下策略将被删除，其备份、恢复演练和异地复制随之停止：${policies.join('、')}。`,
            })}
          </p>
        ) : null}
        <p>{t({ en: 'All drill reports are deleted.', zh: '所有恢复演练报告将被删除。' })}</p>
        {locations.length > 0 ? (
          <>
            <p>
              {t({
                en: 'The restore points stay in the directories below. To use them again, choose “Find on a host…” in any cluster.',
                zh: '恢复点仍保留在以下目录中。如需再次使用，请在任一集群中选择“在主机上查找…”。',
              })}
            </p>
            <ul className="list-disc pl-5">
              {locations.map(({ address, directory, points }) => (
                <li key={`${address}:${directory}`}>
                  <span className="break-all font-mono text-sm">{`${address}:${directory}`}</span>
                  {t({ en: ` (${counted(points, 'restore point')})`, zh: `（${points} 个恢复点）` })}
                </li>
              ))}
            </ul>
          </>
        ) : null}
      </Notice>
    </div>
  );
}
