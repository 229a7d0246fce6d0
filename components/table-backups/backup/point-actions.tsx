'use client';

import { useRequestForm } from '@/components/form/use-request-form';
import { OperationButton } from '@/components/operations/review/operation-button';
import { DrillButton } from '@/components/table-backups/restore/point-buttons';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { PointRow } from '@/lib/table-backups/policies/point-rows';

interface Props {
  clusterId: string;
  point: PointRow;
  isAdministrator: boolean;
}

export function PointActions({ clusterId, point, isAdministrator }: Props) {
  const t = useT();
  const { id: pointId, pinned, status } = point;
  const input = { clusterId, pointId };
  const form = useRequestForm('pinRestorePoint', {
    values: { reason: '' },
    input: ({ reason }) => ({ ...input, pinned: !pinned, ...(!pinned && { reason }) }),
  });
  return (
    <div className="flex flex-col gap-3">
      <div className="flex flex-wrap gap-1">
        {status === 'deleting' ? null : (
          <>
            <DrillButton {...input} />
            <OperationButton
              label={{ en: 'Verify…', zh: '校验…' }}
              kind="verify-restore-point"
              input={input}
              title={{ en: `Verify restore point ${pointId}?`, zh: `校验恢复点 ${pointId}？` }}
              verb={{ en: 'Verify', zh: '校验' }}
            />
          </>
        )}
        <OperationButton
          label={{ en: 'Delete…', zh: '删除…' }}
          blocked={pinned && { en: 'Unpin it first.', zh: '请先解除锁定。' }}
          kind="delete-restore-point"
          input={input}
          title={{ en: `Delete restore point ${pointId}?`, zh: `删除恢复点 ${pointId}？` }}
          verb={{ en: 'Delete', zh: '删除' }}
          danger
        />
      </div>
      {status === 'deleting' ? null : (
        <Form form={form} className="flex flex-col gap-1">
          <div className="flex flex-wrap items-end gap-2">
            {pinned ? null : (
              <TextField
                {...form.field('reason')}
                className="w-72 max-w-full"
                label={{ en: 'Reason for a pin', zh: '锁定原因' }}
              />
            )}
            <Button
              type="submit"
              busy={form.busy}
              blocked={
                point.hasDropPin &&
                !isAdministrator &&
                t({
                  en: 'It holds dropped data, so only an administrator can unpin it.',
                  zh: '该恢复点保存着已删除的数据，只有管理员才能解除锁定。',
                })
              }
              title={t({
                en: 'Deck never deletes a pinned restore point.',
                zh: '已锁定的恢复点不会被删除。',
              })}
            >
              {t(pinned ? { en: 'Unpin', zh: '解除锁定' } : { en: 'Pin', zh: '锁定' })}
            </Button>
          </div>
          <ErrorNotice error={form.error} />
        </Form>
      )}
    </div>
  );
}
