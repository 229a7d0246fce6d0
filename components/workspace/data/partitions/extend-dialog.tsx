'use client';

import { DateField } from '@/components/form/date-field';
import { useFields } from '@/components/form/use-fields';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { dayOf } from '@/lib/cluster/time-partitions/spans';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { DialogProps } from './dialog-props';

export default function ExtendDialog(props: DialogProps & { reach: string | undefined }) {
  const t = useT();
  const { clusterId, database, reach, onClose } = props;
  const form = useFields({ until: '' });
  const { until } = form.values;
  const input = useSettled({ clusterId, database, ...(until && { until }) });
  return (
    <OperationDialog
      kind="extend-partitions"
      input={input}
      title={t({ en: `Extend the time partitions of ${database}`, zh: `扩展 ${database} 的时间分区` })}
      verb={{ en: 'Add the partitions', zh: '添加分区' }}
      onClose={onClose}
      fields={form}
      form={
        <DateField
          {...form.field('until')}
          kind="monthEnd"
          className="max-w-md"
          label={{ en: 'Add partitions until', zh: '分区添加至' }}
          help={{
            en: `${reach ? `They now reach ${reach}. ` : ''}Leave this empty for a year from today.`,
            zh: `${reach ? `目前已建至 ${reach}。` : ''}留空表示添加至一年后。`,
          }}
        />
      }
    >
      {({ additions }) =>
        additions.map(({ level, count, start, end }) => (
          <p key={level} className="font-medium">
            {t({
              en: `Adds ${counted(count, 'partition')}, from ${dayOf(start)} to ${dayOf(end - 1)}.`,
              zh: `将添加 ${count} 个分区，从 ${dayOf(start)} 至 ${dayOf(end - 1)}。`,
            })}
          </p>
        ))
      }
    </OperationDialog>
  );
}
