'use client';

import { NumberField, type TypedNumber } from '@/components/form/number-field';
import { useFields } from '@/components/form/use-fields';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { dayOf } from '@/lib/cluster/time-partitions/spans';
import { useT } from '@/lib/core/i18n/client';
import type { TimeDatabase } from '@/lib/partitions/ages/types';
import type { DialogProps } from './dialog-props';
import { LossTable } from './loss-table';
import { retentionWords } from './words';

export default function RetentionDialog(props: DialogProps & { retention: TimeDatabase['retention'] }) {
  const t = useT();
  const { clusterId, database, retention, onClose } = props;
  const form = useFields<{ days: TypedNumber }>({ days: '' });
  const { days } = form.values;
  const input = useSettled({ clusterId, database, days: days as number });
  const present = retentionWords(retention);
  return (
    <OperationDialog
      kind="set-retention"
      input={days === '' ? undefined : input}
      title={t({ en: `Set the retention of ${database}`, zh: `设置 ${database} 的保留时间` })}
      verb={{ en: 'Set the retention', zh: '设置保留时间' }}
      danger={!retention || (typeof days === 'number' && days * 24 < retention.hours)}
      shownRules={['LOSS-TABLES']}
      onClose={onClose}
      fields={form}
      form={
        <NumberField
          {...form.field('days')}
          required
          className="max-w-md"
          label={{ en: 'Days to keep', zh: '保留天数' }}
          help={{ en: `Now: ${present.en}.`, zh: `当前：${present.zh}。` }}
        />
      }
    >
      {(shown) =>
        shown?.loss.partitions ? (
          <>
            <p>
              {t({
                en: `DolphinDB will soon delete this data, because the retention now ends at ${dayOf(shown.limit)}:`,
                zh: `按新的保留时间，目前的期限为 ${dayOf(shown.limit)}，DolphinDB 很快会删除以下数据：`,
              })}
            </p>
            <LossTable loss={shown.loss} />
          </>
        ) : null
      }
    </OperationDialog>
  );
}
