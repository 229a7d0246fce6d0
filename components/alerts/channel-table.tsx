'use client';

import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import type { ChannelRow } from '@/lib/alerts/channels/channel-schemas';
import type { Severity } from '@/lib/alerts/severity';
import { useT } from '@/lib/core/i18n/client';
import { EnabledBadge } from './alert-cells';
import { ChannelAdvice } from './channel-advice';
import type { Clusters } from './routing-choices';
import { RoutingSummary } from './routing-summary';
import { languageNames, minSeverityNames, presetNames } from './words';

interface Actions {
  edit: (row: ChannelRow) => void;
  remove: (row: ChannelRow) => void;
  test: (row: ChannelRow) => void;
  /** Name of the channel that is being tested. */
  testing: string | undefined;
}

export function ChannelTable({
  rows,
  clusters,
  actions,
}: {
  rows: ChannelRow[];
  clusters: Clusters;
  actions?: Actions;
}) {
  const t = useT();
  const heads = [
    { en: 'Name', zh: '名称' },
    { en: 'Type', zh: '类型' },
    { en: 'To', zh: '目标' },
    { en: 'Receives', zh: '接收范围' },
    { en: 'Language', zh: '语言' },
    { en: 'State', zh: '状态' },
    ...(actions ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  return (
    <Table label={t({ en: 'Channels', zh: '通知渠道' })} heads={heads.map(t)}>
      {rows.map((row) => (
        <tr key={row.id}>
          <Td>{row.name}</Td>
          <Td className="whitespace-nowrap">
            {row.kind === 'email'
              ? t({ en: 'E-mail', zh: '电子邮件' })
              : `Webhook (${t(presetNames[row.config.preset])})`}
          </Td>
          <Td className="max-w-56 break-all font-mono text-[13px]">
            {row.kind === 'email' ? row.config.to.join(', ') : `${row.config.origin}/…`}
          </Td>
          <Td>
            {t(minSeverityNames[row.severity as Severity])}
            <RoutingSummary routing={row.routing} clusters={clusters} />
          </Td>
          <Td>{t(languageNames[row.language as 'en' | 'zh'])}</Td>
          <Td className="max-w-64">
            <ChannelState row={row} />
          </Td>
          {actions ? (
            <Td>
              <div className="flex gap-2">
                <Button small busy={actions.testing === row.name} onClick={() => actions.test(row)}>
                  {t({ en: 'Test', zh: '测试' })}
                </Button>
                <Button small onClick={() => actions.edit(row)}>
                  {t({ en: 'Edit', zh: '编辑' })}
                </Button>
                <Button small kind="danger" onClick={() => actions.remove(row)}>
                  {t({ en: 'Remove', zh: '删除' })}
                </Button>
              </div>
            </Td>
          ) : null}
        </tr>
      ))}
    </Table>
  );
}

function ChannelState({ row }: { row: ChannelRow }) {
  const t = useT();
  const when = useWhen();
  if (!row.enabled) return <EnabledBadge enabled={false} />;
  const { lastError, lastDeliveredAt, waiting, lost } = row;
  return (
    <>
      {lastError ? (
        <Badge tone="failed">{t({ en: 'failing', zh: '发送失败' })}</Badge>
      ) : (
        <EnabledBadge enabled />
      )}
      {lastError ? <p className="break-all font-mono text-[12px]">{lastError}</p> : null}
      {lastError ? <ChannelAdvice kind={row.kind} answer={lastError} /> : null}
      {waiting > 0 ? (
        <p className="text-[13px] text-muted">
          {t({ en: `${waiting} waiting for retry`, zh: `${waiting} 条等待重试` })}
        </p>
      ) : null}
      {lost > 0 ? (
        <p className="text-[13px]">
          {t({ en: `${lost} not delivered in the last 7 days`, zh: `最近 7 天有 ${lost} 条未能送达` })}
        </p>
      ) : null}
      {lastDeliveredAt ? (
        <p className="text-[13px] text-muted">
          {t({ en: 'Last sent', zh: '最近发送' })} {when.time(lastDeliveredAt)}
        </p>
      ) : null}
    </>
  );
}
