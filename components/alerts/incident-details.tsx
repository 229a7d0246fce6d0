'use client';

import type { ReactNode } from 'react';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useHostLabel } from '@/components/ui/host-names';
import { Link } from '@/components/ui/link';
import { useWhen } from '@/components/ui/time';
import { affectedTexts, effectText } from '@/lib/alerts/incidents/effect-text';
import type { AlertRow, IncidentView } from '@/lib/alerts/incidents/view';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { SeverityBadge } from './alert-cells';
import { useRules } from './rule-texts';

const link = 'text-accent underline';
const facts = 'flex flex-wrap items-center gap-x-3 text-sm text-muted max-md:leading-9';
const observed = 'whitespace-pre-line font-mono text-xs text-muted';

/** An alert's subject and rule. */
function Origin({ alert: { link: to, rule, withheld, silenced } }: { alert: AlertRow }): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const { en, zh } = useRules()[rule].name;
  return (
    <>
      {to?.href ? (
        <Link className={link} href={to.href}>
          {labelOf(t(to.label))}
        </Link>
      ) : (
        to && <span>{labelOf(t(to.label))}</span>
      )}
      <span>{t({ en: `Rule: ${en}`, zh: `规则：${zh}` })}</span>
      {withheld ? <Badge>{t({ en: 'silenced, not sent', zh: '已静默，未发送' })}</Badge> : null}
      {silenced && !withheld ? <Badge>{t({ en: 'silenced', zh: '已静默' })}</Badge> : null}
    </>
  );
}

function AlertItem({ alert, maySilence }: { alert: AlertRow; maySilence: boolean }): ReactNode {
  const t = useT();
  const { cluster, rule, subject, clearedAt } = alert;
  const scope = new URLSearchParams({ clusterId: cluster?.id ?? '', rule, subject });
  return (
    <li className="space-y-0.5 border-line border-t py-1.5">
      <p>{t(alert.message)}</p>
      <p className={observed}>{alert.evidence}</p>
      <p className={facts}>
        {clearedAt ? (
          <Badge tone="running">{t({ en: 'resolved', zh: '已恢复' })}</Badge>
        ) : (
          <SeverityBadge severity={alert.severity} />
        )}
        <Origin alert={alert} />
        {maySilence && !clearedAt ? (
          <Link className={buttonClass('plain', true)} href={`/alerts/silences?${scope}`}>
            {t({ en: 'Silence…', zh: '静默…' })}
          </Link>
        ) : null}
      </p>
    </li>
  );
}

/** The effect on clients, the cause and the next step, and on demand the timeline and the alerts. */
export function IncidentDetails({
  incident,
  maySilence,
}: {
  incident: IncidentView;
  maySilence: boolean;
}): ReactNode {
  const t = useT();
  const when = useWhen();
  const { cluster, effect, title, remedy, closedAt, affectedMs, timeline, alerts } = incident;
  const [lead] = alerts;
  const isFailing = !closedAt && (effect?.kind === 'outage' || effect?.kind === 'intermittent');
  return (
    <div className="wrap-anywhere max-w-4xl space-y-0.5">
      {effect ? (
        <p className={cx('font-semibold', isFailing && 'text-failed')}>
          {closedAt ? (
            <span className="font-normal text-muted">{t({ en: 'At its worst · ', zh: '最严重时 · ' })}</span>
          ) : null}
          {t(effectText(effect))}
        </p>
      ) : null}
      <p className="font-medium">{t(title)}</p>
      <p className={observed}>{lead?.evidence}</p>
      {remedy ? <p className="whitespace-pre-line text-sm">→ {t(remedy)}</p> : null}
      {effect ? (
        <p className="flex flex-wrap gap-x-3 text-sm text-muted">
          {affectedTexts(affectedMs).map((text) => (
            <span key={text.en}>{t(text)}</span>
          ))}
        </p>
      ) : null}
      <p className={facts}>
        {cluster ? (
          <Link className={link} href={`/clusters/${cluster.id}`}>
            {cluster.name}
          </Link>
        ) : null}
        <EnvironmentBadge environment={cluster?.environment} />
        {lead ? <Origin alert={lead} /> : null}
      </p>
      <details>
        <summary className="py-1 text-sm text-accent">
          {t({
            en: `Timeline and ${counted(alerts.length, 'alert')}`,
            zh: `时间线和 ${alerts.length} 条告警`,
          })}
        </summary>
        <ol
          aria-label={t({ en: 'Timeline', zh: '时间线' })}
          className="mb-2 space-y-1 border-line border-l-2 pl-3 text-sm"
        >
          {timeline.map(({ at, text }) => (
            <li key={at + text.en} className="flex gap-x-3 max-lg:flex-col">
              <time dateTime={at} className="shrink-0 text-muted">
                {when.time(at)}
              </time>
              {t(text)}
            </li>
          ))}
        </ol>
        <ul aria-label={t({ en: 'Alerts', zh: '告警' })}>
          {alerts.map((alert) => (
            <AlertItem key={alert.id} alert={alert} maySilence={maySilence} />
          ))}
        </ul>
      </details>
    </div>
  );
}
