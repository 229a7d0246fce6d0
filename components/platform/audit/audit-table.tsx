import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { actorName } from '@/lib/core/format/actor-name';
import { getLocale, getT } from '@/lib/core/i18n/locale';
import { type Locale, pick } from '@/lib/core/text';
import { outcomeWords } from '@/lib/platform/audit/outcomes';
import type { AuditFilter, AuditRow } from '@/lib/platform/audit/queries';
import { auditPairs, auditSentence } from '@/lib/platform/audit/sentences';
import { addressOf, outcomeTones } from './words';

// Not async: React would stream each row as a part of its own.
function Row({ row, locale }: { row: AuditRow; locale: Locale }) {
  const outcome = outcomeWords[row.outcome];
  const runId = row.details?.runId;
  return (
    <tr>
      <Td>
        <Time at={row.at} exact />
      </Td>
      <Td>
        {pick(actorName(row.userName), locale)}
        <div className="font-mono text-[12px] text-muted">{row.address}</div>
      </Td>
      <Td className="max-w-md">
        <span className="wrap-anywhere">
          {typeof runId === 'string' ? (
            <Link className="text-accent hover:underline" href={`/runs/${runId}`}>
              {auditSentence(row, locale)}
            </Link>
          ) : (
            auditSentence(row, locale)
          )}
        </span>
        <div className="font-mono text-[12px] text-muted">{row.action}</div>
      </Td>
      <Td className="whitespace-nowrap">{row.cluster ?? '–'}</Td>
      <Td>
        {outcome ? (
          <Badge tone={outcomeTones[row.outcome] ?? 'plain'}>{pick(outcome, locale)}</Badge>
        ) : (
          row.outcome
        )}
      </Td>
      <Td className="max-w-sm text-[13px]">
        <Details pairs={auditPairs(row, locale)} />
      </Td>
    </tr>
  );
}

const shortChars = 120;

function Details({ pairs }: { pairs: [string, string][] }) {
  const list = (
    <dl>
      {pairs.map(([name, value]) => (
        <div key={name} className="whitespace-pre-wrap wrap-anywhere">
          <dt className="inline text-muted">{name}</dt> <dd className="inline">{value}</dd>
        </div>
      ))}
    </dl>
  );
  const text = pairs.map((pair) => pair.join(' ')).join(' · ');
  if (text.length <= shortChars) return list;
  return (
    <details>
      <summary className="wrap-anywhere">{text.slice(0, shortChars)}…</summary>
      {list}
    </details>
  );
}

interface Props {
  rows: AuditRow[];
  filter: AuditFilter;
  next?: number;
}

export async function AuditTable({ rows, filter, next }: Props) {
  const [t, locale] = await Promise.all([getT(), getLocale()]);
  if (rows.length === 0)
    return <EmptyState title={t({ en: 'No entries match.', zh: '没有符合条件的记录。' })} />;
  const heads = [
    { en: 'Time', zh: '时间' },
    { en: 'User', zh: '用户' },
    { en: 'Action', zh: '操作' },
    { en: 'Cluster', zh: '集群' },
    { en: 'Outcome', zh: '结果' },
    { en: 'Details', zh: '详情' },
  ];
  return (
    <>
      <Table wide label={t({ en: 'Audit log', zh: '审计日志' })} heads={heads.map(t)}>
        {rows.map((row) => (
          <Row key={row.id} row={row} locale={locale} />
        ))}
      </Table>
      {next ? (
        <p className="p-3">
          <Link className={buttonClass()} href={addressOf('/audit', { ...filter, before: next })}>
            {t({ en: 'Older entries', zh: '更早的记录' })}
          </Link>
        </p>
      ) : null}
    </>
  );
}
