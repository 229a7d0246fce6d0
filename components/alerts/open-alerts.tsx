'use client';

import { useQuery } from '@tanstack/react-query';
import { Check, CircleCheck } from 'lucide-react';
import { useEffect } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { useAlertCounts } from '@/components/monitoring/status/use-live';
import { useNow } from '@/components/runs/use-now';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { EmptyState, Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import type { AlertRow, OpenAlerts } from '@/lib/alerts/view';
import { span } from '@/lib/core/format/when';
import { fetchJson } from '@/lib/core/http/fetch-json';
import { useT } from '@/lib/core/i18n/client';
import { AlertWords, SeverityBadge, SilenceLink } from './alert-cells';

type Acknowledge = Action<{ id: string }, void>;

/** Refetch interval, in case the stream misses an event. */
const againMs = 5000;

interface Props {
  initial: OpenAlerts;
  mayAcknowledge: boolean;
  acknowledge: Acknowledge;
}

/** Open alerts, refetched when the event stream reports a new count. */
export function OpenAlertsView({ initial, mayAcknowledge, acknowledge }: Props) {
  const t = useT();
  const counts = useAlertCounts();
  const query = useQuery({
    queryKey: ['alerts'],
    queryFn: () => fetchJson<OpenAlerts>('/api/alerts'),
    initialData: initial,
    refetchInterval: againMs,
  });
  const { refetch, data, dataUpdatedAt, isError } = query;
  // biome-ignore lint/correctness/useExhaustiveDependencies: other counts mean other alerts
  useEffect(() => void refetch(), [counts, refetch]);
  const { run, busy, error } = useAction(acknowledge, {
    done: () => void refetch(),
    success: { en: 'Acknowledged.', zh: '已确认。' },
  });
  return (
    <div className="flex flex-col gap-3">
      {isError ? (
        <Notice kind="warning">
          {t({
            en: 'This list could not be updated and may be out of date.',
            zh: '无法更新此列表，内容可能已过期。',
          })}
        </Notice>
      ) : null}
      <ErrorNotice error={error} />
      <Panel>
        {data.alerts.length === 0 ? (
          <EmptyState
            title={
              <span className="inline-flex items-center gap-2">
                <CircleCheck aria-hidden className="size-4 text-running" />
                {t({ en: 'No open alerts', zh: '当前没有告警' })}
              </span>
            }
          >
            {t({
              en: 'New alerts appear here automatically.',
              zh: '新告警会自动显示在此处。',
            })}
          </EmptyState>
        ) : (
          <OpenTable
            alerts={data.alerts}
            now={data.now}
            aheadMs={dataUpdatedAt - data.now}
            onAcknowledge={mayAcknowledge ? (id) => run({ id }) : undefined}
            busy={busy}
          />
        )}
      </Panel>
    </div>
  );
}

interface TableProps {
  alerts: AlertRow[];
  /** The server's time when it listed them, in ms. */
  now: number;
  /** How far the browser's clock is ahead of the server's. */
  aheadMs: number;
  onAcknowledge?: (id: string) => void;
  busy: boolean;
}

function OpenTable({ alerts, now: listed, aheadMs, onAcknowledge, busy }: TableProps) {
  const t = useT();
  const when = useWhen();
  const now = useNow(true, listed + aheadMs) - aheadMs;
  const heads = [
    { en: 'Severity', zh: '级别' },
    { en: 'Duration', zh: '持续时间' },
    { en: 'Details', zh: '内容' },
    { en: 'Acknowledged', zh: '确认' },
  ];
  return (
    <Table stack label={t({ en: 'Open alerts', zh: '当前告警' })} heads={heads.map(t)}>
      {alerts.map((alert) => (
        <tr key={alert.id}>
          <Td>
            <SeverityBadge severity={alert.severity} />
          </Td>
          <Td className="whitespace-nowrap">
            <time dateTime={alert.raisedAt} title={when.time(alert.raisedAt)}>
              {t(span(now - Date.parse(alert.raisedAt)))}
            </time>
          </Td>
          <Td phone="wide" className="w-full">
            <AlertWords alert={alert} remedy />
          </Td>
          <Td phone="wide" className="whitespace-nowrap">
            <div className="grid gap-2 max-md:grid-cols-2">
              <Acknowledged alert={alert} onAcknowledge={onAcknowledge} busy={busy} />
              {onAcknowledge ? <SilenceLink alert={alert} /> : null}
            </div>
          </Td>
        </tr>
      ))}
    </Table>
  );
}

function Acknowledged({
  alert,
  onAcknowledge,
  busy,
}: Pick<TableProps, 'onAcknowledge' | 'busy'> & { alert: AlertRow }) {
  const t = useT();
  const when = useWhen();
  const { id, acknowledgedAt, acknowledgedBy } = alert;
  if (acknowledgedAt) {
    return (
      <span className="inline-flex items-center gap-1 text-muted" title={when.time(acknowledgedAt)}>
        <Check aria-hidden className="size-4" />
        {acknowledgedBy}
      </span>
    );
  }
  if (!onAcknowledge) return <span className="text-muted">{t({ en: 'not yet', zh: '未确认' })}</span>;
  return (
    <Button small blocked={busy && t({ en: 'Saving…', zh: '正在保存…' })} onClick={() => onAcknowledge(id)}>
      {t({ en: 'Acknowledge', zh: '确认' })}
    </Button>
  );
}
