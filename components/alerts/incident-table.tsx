'use client';

import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import type { IncidentView } from '@/lib/alerts/incidents/view';
import { actorName } from '@/lib/core/format/actor-name';
import { span } from '@/lib/core/format/when';
import { useT } from '@/lib/core/i18n/client';
import { SeverityBadge } from './alert-cells';
import { IncidentDetails } from './incident-details';

interface Props {
  label: string;
  incidents: IncidentView[];
  /** The server's time, in ms. */
  now: number;
  /** Absent in the history, and for viewers. */
  acknowledgeButton?: ((id: string) => ReactNode) | undefined;
}

const acknowledged = { en: 'Acknowledged', zh: '确认' };
const heads = [
  { en: 'Severity', zh: '级别' },
  { en: 'Duration', zh: '持续时间' },
  { en: 'Incident', zh: '事件' },
  acknowledged,
];

/** One row for each incident. */
export function IncidentTable({ label, incidents, now, acknowledgeButton }: Props): ReactNode {
  const t = useT();
  const when = useWhen();
  return (
    <Table stack label={label} heads={heads.map(t)}>
      {incidents.map((incident) => {
        const { id, openedAt, closedAt, acknowledgedAt, acknowledgedBy = '' } = incident;
        const lasted = span((closedAt ? Date.parse(closedAt) : now) - Date.parse(openedAt));
        const since = when.moment(Date.parse(openedAt), now);
        const button = acknowledgedAt ? undefined : acknowledgeButton?.(id);
        return (
          <tr key={id}>
            <Td>
              <SeverityBadge severity={incident.severity} />
            </Td>
            <Td className="whitespace-nowrap">
              {t(closedAt ? lasted : { en: `${lasted.en} so far`, zh: `已持续 ${lasted.zh}` })}{' '}
              <time
                dateTime={openedAt}
                title={when.time(openedAt)}
                className="text-[13px] text-muted md:block"
              >
                {t({ en: `from ${since}`, zh: `始于 ${since}` })}
              </time>
            </Td>
            <Td phone="wide" className="w-full">
              <IncidentDetails incident={incident} maySilence={acknowledgeButton !== undefined} />
            </Td>
            <Td phone="wide" label={button ? undefined : t(acknowledged)} className="whitespace-nowrap">
              {acknowledgedAt ? (
                <span className="inline-flex items-center gap-1 text-muted" title={when.time(acknowledgedAt)}>
                  <Check aria-hidden className="size-4" />
                  {t(actorName(acknowledgedBy))}
                </span>
              ) : (
                (button ?? (
                  <span className="text-muted">{closedAt ? '–' : t({ en: 'not yet', zh: '未确认' })}</span>
                ))
              )}
            </Td>
          </tr>
        );
      })}
    </Table>
  );
}
