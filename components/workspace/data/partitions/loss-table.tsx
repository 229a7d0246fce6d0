'use client';

import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { Table, Td, Th } from '@/components/ui/table';
import { dayOf } from '@/lib/cluster/time-partitions/spans';
import { bytes, count } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';
import type { Amount, Loss } from '@/lib/partitions/loss/types';
import { Figure } from '../parts';

/** What a deletion takes from each table. */
export function LossTable({ loss }: { loss: Loss }) {
  const t = useT();
  const { replicas } = useCapabilities();
  if (loss.partitions === 0) return null;
  const hasCold = loss.coldBytes > 0;
  const row = (name: string, { span, partitions, rows, hotBytes, coldBytes }: Amount, className?: string) => (
    <tr key={name} className={className}>
      <Td className="wrap-anywhere">{name}</Td>
      <Td className="whitespace-nowrap tabular-nums">
        {span ? `${dayOf(span.start)} – ${dayOf(span.end - 1)}` : '—'}
      </Td>
      <Figure shown={count(partitions)} />
      <Figure shown={count(rows)} />
      <Figure shown={bytes(hotBytes)} />
      {hasCold ? <Figure shown={bytes(coldBytes)} /> : null}
    </tr>
  );
  return (
    <Table label={t({ en: 'Data that will be deleted', zh: '将被删除的数据' })}>
      <thead>
        <tr>
          <Th>{t({ en: 'Table', zh: '表' })}</Th>
          <Th>{t({ en: 'Dates deleted', zh: '删除的日期' })}</Th>
          <Th className="text-right">{t({ en: 'Partitions', zh: '分区数' })}</Th>
          <Th className="text-right">{t({ en: 'Rows', zh: '行数' })}</Th>
          <Th className="text-right">
            {t(hasCold ? { en: 'Hot', zh: '热数据' } : { en: 'On disk', zh: '占用空间' })}
            {replicas ? t({ en: ', all replicas', zh: '（含副本）' }) : null}
          </Th>
          {hasCold ? <Th className="text-right">{t({ en: 'Cold', zh: '冷数据' })}</Th> : null}
        </tr>
      </thead>
      <tbody>
        {loss.tables.map((table) => row(table.name, table))}
        {loss.tables.length > 1 ? row(t({ en: 'All tables', zh: '合计' }), loss, 'font-semibold') : null}
      </tbody>
    </Table>
  );
}
