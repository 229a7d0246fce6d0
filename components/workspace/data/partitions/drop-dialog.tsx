'use client';

import { DateField } from '@/components/form/date-field';
import { useFields } from '@/components/form/use-fields';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { useT } from '@/lib/core/i18n/client';
import type { DialogProps } from './dialog-props';
import { LossTable } from './loss-table';

export default function DropDialog(props: DialogProps & { before: string }) {
  const t = useT();
  const { clusterId, database, onClose } = props;
  const form = useFields({ before: props.before });
  const { before } = form.values;
  const input = useSettled({ clusterId, database, before });
  return (
    <OperationDialog
      kind="drop-partitions"
      input={before ? input : undefined}
      title={t({ en: `Delete old data from ${database}`, zh: `删除 ${database} 的旧数据` })}
      verb={{ en: 'Drop the partitions', zh: '删除分区' }}
      danger
      shownRules={['LOSS-TABLES']}
      onClose={onClose}
      fields={form}
      form={
        <DateField
          {...form.field('before')}
          required
          kind="month"
          className="max-w-md"
          label={{ en: 'Drop partitions before', zh: '删除此日期之前的分区' }}
          help={{
            en: 'This date and everything after it are kept. So is a partition that reaches into it.',
            zh: '该日期当天及之后的数据都会保留，跨越该日期的分区也会保留。',
          }}
        />
      }
    >
      {(loss) => loss && <LossTable loss={loss} />}
    </OperationDialog>
  );
}
