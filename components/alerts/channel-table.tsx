'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { OpeningRow } from '@/components/ui/opening-row';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import type { ChannelRow } from '@/lib/alerts/channels/channel-schemas';
import type { Severity } from '@/lib/alerts/severity';
import { useT } from '@/lib/core/i18n/client';
import { EnabledBadge } from './alert-cells';
import { ChannelAdvice } from './channel-advice';
import { type Clusters, clusterChoices } from './routing-choices';
import { RoutingSummary } from './routing-summary';
import { languageNames, minSeverityNames, presetNames } from './words';

interface Actions {
  edit: (row: ChannelRow) => void;
  remove: (row: ChannelRow) => void;
  test: (row: ChannelRow) => void;
  /** Name of the channel that is being tested. */
  testing: string | undefined;
}

const isFailing = ({ enabled, lastError }: ChannelRow): boolean => enabled && Boolean(lastError);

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
    { en: 'Receives', zh: '接收范围' },
    { en: 'State', zh: '状态' },
    ...(actions ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  const { shown, search, footer } = useShortList(
    rows.toSorted((a, b) => Number(isFailing(b)) - Number(isFailing(a))),
    {
      size: 12,
      search: { label: t({ en: 'Search channels', zh: '搜索渠道' }), textOf: ({ name }) => name },
    },
  );
  return (
    <>
      {search ? <div className="flex px-3 py-1.5">{search}</div> : null}
      <Table stack label={t({ en: 'Channels', zh: '通知渠道' })} heads={heads.map(t)}>
        {shown.map((row) => (
          <OpeningRow
            key={row.id}
            columns={heads.length}
            title={
              <>
                {row.name}
                <span className="text-muted">
                  {' · '}
                  {row.kind === 'email'
                    ? t({ en: 'E-mail', zh: '电子邮件' })
                    : `Webhook (${t(presetNames[row.config.preset])})`}
                </span>
              </>
            }
            details={<ChannelDetails row={row} clusters={clusters} />}
          >
            <Td>
              {t(minSeverityNames[row.severity as Severity])}
              {row.routing.clusters || row.routing.rules ? (
                <span className="text-muted">{t({ en: ', filtered', zh: '，已筛选' })}</span>
              ) : null}
            </Td>
            <Td>
              <ChannelState row={row} clusters={clusters} />
            </Td>
            {actions ? (
              <Td className="py-0.5!">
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
          </OpeningRow>
        ))}
      </Table>
      {footer}
    </>
  );
}

interface RowProps {
  row: ChannelRow;
  clusters: Clusters;
}

function ChannelState({ row, clusters }: RowProps): ReactNode {
  const t = useT();
  const chosen = row.routing.clusters;
  if (!row.enabled) return <EnabledBadge enabled={false} />;
  if (isFailing(row)) return <Badge tone="failed">{t({ en: 'failing', zh: '发送失败' })}</Badge>;
  if (chosen && !clusterChoices(clusters).some(({ id }) => chosen.includes(id)))
    return <Badge tone="attention">{t({ en: 'no clusters', zh: '没有集群' })}</Badge>;
  if (row.lost > 0)
    return <Badge tone="attention">{t({ en: `${row.lost} lost`, zh: `${row.lost} 条未送达` })}</Badge>;
  return <EnabledBadge enabled />;
}

function ChannelDetails({ row, clusters }: RowProps): ReactNode {
  const t = useT();
  const when = useWhen();
  const { lastError, lastDeliveredAt, waiting, lost } = row;
  return (
    <>
      <p>
        <span className="break-all font-mono text-sm">
          {row.kind === 'email' ? row.config.to.join(', ') : `${row.config.origin}/…`}
        </span>
        {' · '}
        {t(languageNames[row.language as 'en' | 'zh'])}
      </p>
      <RoutingSummary routing={row.routing} clusters={clusters} />
      {lastError ? <p className="break-all font-mono text-xs">{lastError}</p> : null}
      {lastError ? <ChannelAdvice kind={row.kind} answer={lastError} /> : null}
      {waiting > 0 ? (
        <p className="text-sm text-muted">
          {t({ en: `${waiting} waiting for retry`, zh: `${waiting} 条等待重试` })}
        </p>
      ) : null}
      {lost > 0 ? (
        <p className="text-sm">
          {t({ en: `${lost} not delivered in the last 7 days`, zh: `最近 7 天有 ${lost} 条未能送达` })}
        </p>
      ) : null}
      {lastDeliveredAt ? (
        <p className="text-sm text-muted">
          {t({ en: 'Last sent', zh: '最近发送' })} {when.time(lastDeliveredAt)}
        </p>
      ) : null}
    </>
  );
}
