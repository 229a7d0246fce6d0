'use client';

import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { AlertRow } from '@/lib/alerts/view';
import { actorName } from '@/lib/core/format/actor-name';
import { span } from '@/lib/core/format/when';
import { useT } from '@/lib/core/i18n/client';
import { AlertWords, SeverityBadge } from './alert-cells';

function lasted({ raisedAt, clearedAt }: AlertRow) {
  return clearedAt ? span(Date.parse(clearedAt) - Date.parse(raisedAt)) : { en: 'still open', zh: '未恢复' };
}

export function HistoryTable({ rows, older }: { rows: AlertRow[]; older?: string }) {
  const t = useT();
  if (rows.length === 0)
    return <EmptyState title={t({ en: 'No alerts match.', zh: '没有符合条件的告警。' })} />;
  const heads = [
    { en: 'Since', zh: '发生时间' },
    { en: 'Duration', zh: '持续' },
    { en: 'Severity', zh: '级别' },
    { en: 'Details', zh: '内容' },
    { en: 'Acknowledged', zh: '确认' },
  ];
  return (
    <>
      <Table stack label={t({ en: 'Past alerts', zh: '历史告警' })} heads={heads.map(t)}>
        {rows.map((row) => (
          <tr key={row.id}>
            <Td>
              <Time at={row.raisedAt} />
            </Td>
            <Td label={t({ en: 'Duration', zh: '持续' })} className="whitespace-nowrap">
              {t(lasted(row))}
            </Td>
            <Td>
              <SeverityBadge severity={row.severity} />
            </Td>
            <Td phone="wide" className="w-full">
              <AlertWords alert={row} />
            </Td>
            <Td label={t({ en: 'Acknowledged', zh: '确认' })}>{t(actorName(row.acknowledgedBy ?? '–'))}</Td>
          </tr>
        ))}
      </Table>
      {older ? (
        <p className="p-3">
          <Link className={buttonClass()} href={older}>
            {t({ en: 'Older alerts', zh: '更早的告警' })}
          </Link>
        </p>
      ) : null}
    </>
  );
}
