'use client';

import { useState } from 'react';
import { orRequest } from '@/components/form/or-request';
import { send, useAction } from '@/components/form/use-action';
import { DrillButton } from '@/components/table-backups/restore/point-buttons';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { lazily } from '@/components/ui/lazily';
import { useT } from '@/lib/core/i18n/client';
import type { PointRow } from '@/lib/table-backups/policies/point-rows';

const DeleteDialog = lazily(() => import('./delete-point-dialog'));
const VerifyDialog = lazily(() => import('./verify-point-dialog'));

export function PointActions({
  clusterId,
  point,
  isAdministrator,
}: {
  clusterId: string;
  point: PointRow;
  isAdministrator: boolean;
}) {
  const t = useT();
  const [deleting, setDeleting] = useState(false);
  const [verifying, setVerifying] = useState(false);
  const [reason, setReason] = useState('');
  const { id: pointId, pinned, status } = point;
  const pinning = useAction(
    orRequest<void, unknown>(() =>
      send('pinRestorePoint', { clusterId, pointId, pinned: !pinned, ...(!pinned && { reason }) }),
    ),
  );
  return (
    <div className="flex flex-col gap-1">
      <div className="flex flex-wrap gap-1">
        {status === 'deleting' ? null : (
          <>
            <DrillButton clusterId={clusterId} pointId={pointId} />
            <Button small onClick={() => setVerifying(true)}>
              {t({ en: 'Verify…', zh: '校验…' })}
            </Button>
          </>
        )}
        <Button
          small
          kind="danger"
          blocked={pinned && t({ en: 'Unpin it first.', zh: '请先解除锁定。' })}
          onClick={() => setDeleting(true)}
        >
          {t({ en: 'Delete…', zh: '删除…' })}
        </Button>
      </div>
      {status === 'deleting' ? null : (
        <div className="mt-2 flex flex-wrap items-end gap-2">
          {pinned ? null : (
            <TextField
              field="reason"
              className="w-72 max-w-full"
              label={t({ en: 'Reason for a pin', zh: '锁定原因' })}
              maxLength={200}
              value={reason}
              onChange={(event) => setReason(event.target.value)}
            />
          )}
          <Button
            busy={pinning.busy}
            blocked={
              point.hasDropPin &&
              !isAdministrator &&
              t({
                en: 'It holds dropped data, so only an administrator can unpin it.',
                zh: '该恢复点保存着已删除的数据，只有管理员才能解除锁定。',
              })
            }
            title={t({ en: 'Deck never deletes a pinned restore point.', zh: '已锁定的恢复点不会被删除。' })}
            onClick={() => pinning.run()}
          >
            {t(pinned ? { en: 'Unpin', zh: '解除锁定' } : { en: 'Pin', zh: '锁定' })}
          </Button>
        </div>
      )}
      <ErrorNotice error={pinning.error} />
      {verifying ? (
        <VerifyDialog clusterId={clusterId} pointId={pointId} onClose={() => setVerifying(false)} />
      ) : null}
      {deleting ? (
        <DeleteDialog clusterId={clusterId} pointId={pointId} onClose={() => setDeleting(false)} />
      ) : null}
    </div>
  );
}
