'use client';

import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { DayAndTime } from '@/components/ui/day-and-time';
import { OpeningRow } from '@/components/ui/opening-row';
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
  /** How many of the first incidents show their effect and next step at once. The others take one line. */
  inFull?: number;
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

function Headline({ incident: { title, cluster, alerts, silenced } }: { incident: IncidentView }): ReactNode {
  const t = useT();
  const count = alerts.length > 1 && t({ en: `${alerts.length} alerts`, zh: `${alerts.length} 条告警` });
  return (
    <>
      {cluster ? (
        <span className="text-muted">
          {cluster.name} <EnvironmentBadge environment={cluster.environment} /> ·{' '}
        </span>
      ) : null}
      {t(title)}
      {count ? <span className="text-muted"> · {count}</span> : null}
      {silenced ? <span className="text-muted"> · {t({ en: 'silenced', zh: '已静默' })}</span> : null}
    </>
  );
}

interface RowProps extends Pick<Props, 'now' | 'acknowledgeButton'> {
  incident: IncidentView;
  isFull: boolean;
}

function IncidentRow({ incident, isFull, now, acknowledgeButton }: RowProps): ReactNode {
  const t = useT();
  const when = useWhen();
  const { id, openedAt, closedAt, acknowledgedAt, acknowledgedBy = '' } = incident;
  const lasted = span((closedAt ? Date.parse(closedAt) : now) - Date.parse(openedAt));
  const button = acknowledgedAt ? undefined : acknowledgeButton?.(id);
  const details = <IncidentDetails incident={incident} maySilence={acknowledgeButton !== undefined} />;
  const before = (
    <>
      <Td>
        <SeverityBadge severity={incident.severity} />
      </Td>
      <Td className="whitespace-nowrap">
        {t(closedAt ? lasted : { en: `${lasted.en} so far`, zh: `已持续 ${lasted.zh}` })}{' '}
        <time
          dateTime={openedAt}
          title={when.time(openedAt)}
          className={`text-sm text-muted ${isFull ? 'md:block' : 'md:max-xl:block'}`}
        >
          {t({ en: 'from ', zh: '始于 ' })}
          {closedAt ? <DayAndTime at={openedAt} /> : when.moment(Date.parse(openedAt), now)}
        </time>
      </Td>
    </>
  );
  const after = (
    <Td phone="wide" label={button ? undefined : t(acknowledged)} className="whitespace-nowrap">
      {acknowledgedAt ? (
        <span className="inline-flex items-center gap-1 text-muted" title={when.time(acknowledgedAt)}>
          <Check aria-hidden className="size-4" />
          {t(actorName(acknowledgedBy))}
        </span>
      ) : (
        (button ?? <span className="text-muted">{closedAt ? '–' : t({ en: 'not yet', zh: '未确认' })}</span>)
      )}
    </Td>
  );
  return isFull ? (
    <tr>
      {before}
      <Td phone="wide" className="w-full">
        {details}
      </Td>
      {after}
    </tr>
  ) : (
    <OpeningRow
      columns={heads.length}
      before={before}
      title={<Headline incident={incident} />}
      details={details}
    >
      {after}
    </OpeningRow>
  );
}

/** One row for each incident. */
export function IncidentTable({ label, incidents, inFull = 0, ...row }: Props): ReactNode {
  const t = useT();
  return (
    <Table stack label={label} heads={heads.map(t)}>
      {incidents.map((incident, index) => (
        <IncidentRow key={incident.id} incident={incident} isFull={index < inFull} {...row} />
      ))}
    </Table>
  );
}
