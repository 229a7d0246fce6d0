'use client';

import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import type { AlertRow } from '@/lib/alerts/incidents/view';
import { severityNames } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';
import { useRules } from './rule-texts';
import { severityTones } from './words';

export function SeverityBadge({ severity }: Pick<AlertRow, 'severity'>) {
  const t = useT();
  return <Badge tone={severityTones[severity]}>{t(severityNames[severity])}</Badge>;
}

const link = 'text-accent underline';

function ClusterLink({ cluster }: Pick<AlertRow, 'cluster'>) {
  if (!cluster) return null;
  return (
    <Link className={link} href={`/clusters/${cluster.id}`}>
      {cluster.name}
    </Link>
  );
}

/** Links to an alert's subject: a node (its log), a host, a job, or the cluster's configuration or backups. */
function SubjectLink({ alert }: { alert: AlertRow }) {
  const t = useT();
  if (!alert.link) return null;
  const { label, href } = alert.link;
  if (!href) return <span>{t(label)}</span>;
  return (
    <Link className={link} href={href}>
      {t(label)}
    </Link>
  );
}

/** An alert's message, further evidence, its remedy while it is open, and where it comes from. */
export function AlertWords({ alert, remedy }: { alert: AlertRow; remedy?: boolean }) {
  const t = useT();
  const kinds = useRules();
  const seen = alert.evidence;
  return (
    <div className="wrap-anywhere max-w-4xl space-y-0.5">
      <p className="font-medium">{t(alert.message)}</p>
      {seen ? <p className="whitespace-pre-line font-mono text-[12px] text-muted">{seen}</p> : null}
      {alert.withheld ? <Badge>{t({ en: 'silenced, not sent', zh: '已静默，未发送' })}</Badge> : null}
      {remedy ? <p className="text-[13px]">→ {t(alert.remedy ?? kinds[alert.rule].remedy)}</p> : null}
      <p className="flex flex-wrap gap-x-3 text-[13px] text-muted max-md:leading-9">
        <ClusterLink cluster={alert.cluster} />
        <SubjectLink alert={alert} />
        <span>
          {t({ en: 'Rule: ', zh: '规则：' })}
          {t(kinds[alert.rule].name)}
        </span>
      </p>
    </div>
  );
}

/** Opens the form for a silence with the scope of this alert. */
export function SilenceLink({ alert: { cluster, rule, subject } }: { alert: AlertRow }) {
  const t = useT();
  const query = new URLSearchParams({ clusterId: cluster?.id ?? '', rule, subject });
  return (
    <Link className={buttonClass('plain', true)} href={`/alerts/silences?${query}`}>
      {t({ en: 'Silence…', zh: '静默…' })}
    </Link>
  );
}

export function EnabledBadge({ enabled }: { enabled: boolean }) {
  const t = useT();
  if (enabled) return <Badge tone="running">{t({ en: 'on', zh: '启用' })}</Badge>;
  return <Badge tone="stopped">{t({ en: 'off', zh: '停用' })}</Badge>;
}
