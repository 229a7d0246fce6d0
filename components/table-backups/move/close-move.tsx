'use client';

import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';

export function CloseMove({ clusterId }: { clusterId: string }) {
  const t = useT();
  const [open, setOpen] = useState(false);
  const onClose = () => setOpen(false);
  const { run, busy, error } = useAction('closeServerMove', { done: onClose });
  const verb = t({ en: 'Close the move', zh: '关闭迁移' });
  return (
    <>
      <Button small onClick={() => setOpen(true)}>{`${verb}…`}</Button>
      <ConfirmDialog
        open={open}
        onClose={onClose}
        onConfirm={() => run({ clusterId })}
        kind="primary"
        busy={busy}
        title={verb}
        action={verb}
      >
        <p>
          {t({
            en: 'Deck forgets this move’s progress and comparison. Runs continue, and the data on both sides stays. The backup policy and its restore points stay on the Backups tab until you delete them.',
            zh: 'Deck 将清除本次迁移的进度和比对结果。执行中的任务不受影响，两端数据均保留。备份策略及其恢复点仍在“备份”页，可自行删除。',
          })}
        </p>
        <ErrorNotice error={error} />
      </ConfirmDialog>
    </>
  );
}
