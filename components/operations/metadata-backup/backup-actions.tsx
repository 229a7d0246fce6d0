'use client';

import { OperationButton } from '@/components/operations/review/operation-button';
import { useBegin } from '@/components/operations/review/use-begin';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';

/** The actions in a backup's details. */
export function BackupActions({ clusterId, id }: { clusterId: string; id: string }) {
  const t = useT();
  const { begin, busy, error, dialog } = useBegin();
  return (
    <div className="flex flex-col gap-1">
      <div className="flex flex-wrap gap-1">
        <Button
          small
          busy={busy}
          title={t({
            en: 'Check the hashes of the backup and its copy, and make a bad one again from the good one',
            zh: '校验备份及其副本的哈希，并从完好的一份重新复制有问题的一份',
          })}
          onClick={() => begin('verify-backup', { clusterId, id, how: 'hashes' })}
        >
          {t({ en: 'Verify', zh: '校验' })}
        </Button>
        <Button
          small
          busy={busy}
          title={t({
            en: 'Restore the backup to a temporary directory and verify the hashes of the restored files',
            zh: '恢复到临时目录并比对哈希',
          })}
          onClick={() => begin('verify-backup', { clusterId, id, how: 'proof' })}
        >
          {t({ en: 'Run a drill', zh: '恢复演练' })}
        </Button>
        <OperationButton
          label={{ en: 'Delete…', zh: '删除…' }}
          kind="delete-backup"
          input={{ clusterId, id }}
          title={{ en: 'Delete this backup?', zh: '删除该备份？' }}
          verb={{ en: 'Delete', zh: '删除' }}
          danger
        />
      </div>
      <ErrorNotice error={error} />
      {dialog}
    </div>
  );
}
