'use client';

import type { ReactNode } from 'react';
import { healthTones } from '@/components/health/tones';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { ReportsView } from '@/lib/health/reports/queries';
import { reportsPath } from '@/lib/health/reports/words';
import { countWords, verdictWords } from '@/lib/health/words';
import { DeliveryBadge } from './delivery-badge';

const heads = [
  { en: 'Report', zh: '报告' },
  { en: 'Verdict', zh: '结论' },
  { en: 'Changes', zh: '变化' },
  { en: 'Delivery', zh: '发送状态' },
];

export function ReportTable({ view: { clusterId, rows, page, hasOlder } }: { view: ReportsView }): ReactNode {
  const t = useT();
  if (rows.length === 0 && page === 0)
    return (
      <EmptyState title={t({ en: 'No reports yet', zh: '还没有报告' })}>
        {t({
          en: 'A report runs all health checks, and lists the problems and what has changed since the last report. You can print it.',
          zh: '生成报告时会执行全部健康检查，列出存在的问题以及与上一份报告相比的变化。报告可以打印。',
        })}
      </EmptyState>
    );
  return (
    <>
      <Table stack label={t({ en: 'Health reports', zh: '健康报告' })} heads={heads.map(t)}>
        {rows.map((row) => (
          <tr key={row.id} className="*:align-middle">
            <Td phone="wide">
              <Link
                className="touch inline-flex items-center text-accent hover:underline"
                href={`${reportsPath(clusterId)}/${row.id}`}
              >
                <Time at={row.at} exact />
              </Link>{' '}
              <span className="text-sm text-muted">
                {row.createdBy ?? t({ en: 'Scheduled', zh: '定时生成' })}
              </span>
            </Td>
            <Td phone="wide">
              <Badge tone={healthTones[row.verdict]}>{t(verdictWords[row.verdict])}</Badge>{' '}
              <span className="text-sm text-muted">{t(countWords(row))}</span>
            </Td>
            <Td>{t(row.changes)}</Td>
            <Td phone="wide">
              {row.deliveries.length === 0 ? t({ en: 'not sent', zh: '未发送' }) : null}
              {row.deliveries.map(({ id, name, state }) => (
                <span key={id} className="mr-3 inline-flex flex-wrap items-center gap-x-2">
                  {name} <DeliveryBadge state={state} />
                </span>
              ))}
            </Td>
          </tr>
        ))}
      </Table>
      <p className="flex gap-2 p-3 empty:hidden">
        {page > 0 ? (
          <Link className={buttonClass()} href={`?page=${page - 1}`}>
            {t({ en: 'Newer reports', zh: '较新的报告' })}
          </Link>
        ) : null}
        {hasOlder ? (
          <Link className={buttonClass()} href={`?page=${page + 1}`}>
            {t({ en: 'Older reports', zh: '更早的报告' })}
          </Link>
        ) : null}
      </p>
    </>
  );
}
