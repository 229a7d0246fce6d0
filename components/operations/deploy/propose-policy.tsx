'use client';

import { type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { PolicyChoices } from '@/lib/table-backups/policies/view';

const PolicyDialog = lazily(() => import('@/components/table-backups/backup/policy-dialog'));

interface Props {
  clusterId: string;
  /** Absent for users who may not create policies. */
  choices: PolicyChoices | undefined;
}

/** The end of the wizard, while the cluster has no backup policy. */
export function ProposePolicy({ clusterId, choices }: Props): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  return (
    <Panel
      title={t({ en: 'Table backups', zh: '库表备份' })}
      actions={
        choices && (
          <Button small onClick={() => setOpen(true)}>
            {t({ en: 'Schedule backups…', zh: '设置定时备份…' })}
          </Button>
        )
      }
    >
      <p className="break-words p-4">
        {t(
          choices
            ? {
                en: `Tables are not backed up yet. Deck proposes a daily backup of all databases at 02:00, to ${choices.directory}. A directory on another disk is safer.`,
                zh: `库表尚未备份。建议每天 02:00 将全部数据库备份到 ${choices.directory}。改用另一块磁盘上的目录更安全。`,
              }
            : {
                en: 'Tables are not backed up yet. Ask an administrator to create a policy under Backups → Protection.',
                zh: '库表尚未备份。请联系管理员在“备份 → 保护状态”中创建策略。',
              },
        )}
      </p>
      {isOpen && choices ? (
        <PolicyDialog
          clusterId={clusterId}
          choices={choices}
          row={undefined}
          name="daily"
          onClose={() => setOpen(false)}
        />
      ) : null}
    </Panel>
  );
}
