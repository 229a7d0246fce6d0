'use client';

import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { addedEvidence } from '@/lib/alerts/evidence';
import { nodeOf, subjectHref } from '@/lib/alerts/href';
import { kinds } from '@/lib/alerts/kinds';
import type { AlertRow } from '@/lib/alerts/view';
import { severityNames, subjectLabel } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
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

const configuration: Text = { en: 'Configuration', zh: '配置' };
const backups: Text = { en: 'Backups', zh: '备份' };
const runs: Text = { en: 'Runs', zh: '任务' };
const connections: Text = { en: 'Connections', zh: '连接' };
const streams: Text = { en: 'Streams', zh: '流数据' };
const health: Text = { en: 'Health', zh: '健康' };
const pages: Partial<Record<AlertRow['rule'], Text>> = {
  'start-at-risk': health,
  'directory-unwritable': health,
  'peer-unreachable': health,
  'removed-node-running': health,
  'read-failed': health,
  'write-failed': health,
  'databases-missing': health,
  'certificate-expiring': connections,
  'login-rejected': connections,
  'certificate-changed': connections,
  'backup-missing': backups,
  'table-backup-overdue': backups,
  'restore-drill-overdue': backups,
  'database-unprotected': backups,
  'backup-rehearsal-failed': { en: 'Compatibility', zh: '兼容性' },
  'backup-damaged': backups,
  'backup-unreachable': backups,
  'backup-unverified': backups,
  'table-rows-lost': backups,
  'stream-engine-failed': streams,
  'replication-stopped': streams,
  'replication-behind': streams,
  'run-failed': runs,
  'run-ended': runs,
};

/** Links to an alert's subject: a node (its log), a host, a job, or the cluster's configuration or backups. */
function SubjectLink({ alert }: { alert: AlertRow }) {
  const t = useT();
  const href = subjectHref(alert);
  const page = pages[alert.rule] ?? configuration;
  const subject = alert.rule === 'log-line' ? nodeOf(alert.subject) : alert.subject;
  const text = t(subjectLabel(subject)) || (href ? t(page) : '');
  if (!href) return text ? <span>{text}</span> : null;
  return (
    <Link className={link} href={href}>
      {text}
    </Link>
  );
}

/** An alert's message, further evidence, its remedy while it is open, and where it comes from. */
export function AlertWords({ alert, remedy }: { alert: AlertRow; remedy?: boolean }) {
  const t = useT();
  const seen = addedEvidence(alert);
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
