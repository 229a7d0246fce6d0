import { lineHead } from '@/lib/monitoring/logs/format';
import { probeOf } from '@/lib/monitoring/probes/results';
import type { AlertRow } from './view';

type Linked = Pick<AlertRow, 'rule' | 'subject' | 'seen' | 'hostId'> & { cluster: { id: string } | null };

const OF_STREAMS = [
  'stream-backlog',
  'stream-queue-full',
  'stream-failing',
  'stream-stuck',
  'stream-lost',
  'stream-engine-failed',
  'replication-stopped',
  'replication-behind',
  'work-missing',
];
const OF_PROTECTION = [
  'table-backup-failed',
  'table-backup-overdue',
  'restore-drill-failed',
  'restore-drill-overdue',
  'database-unprotected',
];

function lineHref(clusterId: string, { subject, seen }: Linked): string {
  const at = lineHead(seen)?.stamp;
  const query = new URLSearchParams({ node: nodeOf(subject), ...(at && { at }) });
  return `/clusters/${clusterId}/logs?${query}`;
}

/** The subject of a log alert is a node alias followed by the pattern. */
export const nodeOf = (subject: string): string => subject.split(' ', 1)[0] as string;

/** Returns the page that shows what an alert is about. */
export function subjectHref(alert: Linked): string | undefined {
  const { cluster, rule, hostId, subject } = alert;
  if (['login-rejected', 'certificate-changed', 'certificate-expiring'].includes(rule)) return '/connections';
  if (rule === 'deck-job-failing') return '/settings/health';
  if (rule === 'channel-failing') return '/alerts/channels';
  if (cluster && probeOf(rule)) return `/clusters/${cluster.id}/health`;
  if (hostId) return `/hosts/${hostId}`;
  if (!cluster) return undefined;
  if (rule === 'clock-skew') return '/hosts';
  if (rule === 'config-drift') return `/clusters/${cluster.id}/config/controller`;
  if (rule === 'log-line') return lineHref(cluster.id, alert);
  if (rule === 'backup-unreachable')
    return `/clusters/${cluster.id}/backups/${subject ? 'offsite' : 'points'}`;
  if (rule === 'offsite-behind' || (rule === 'backup-damaged' && subject))
    return `/clusters/${cluster.id}/backups/offsite`;
  if (/^(backup-damaged|backup-unverified|table-rows-lost)$/.test(rule))
    return `/clusters/${cluster.id}/backups/points`;
  if (rule === 'backup-rehearsal-failed') return `/clusters/${cluster.id}/upgrade/compatibility`;
  if (rule === 'job-failed' || rule === 'job-missed') return `/clusters/${cluster.id}/work`;
  if (OF_STREAMS.includes(rule))
    return `/clusters/${cluster.id}/streams?${new URLSearchParams({ filter: subject })}`;
  if (rule === 'backup-missing') return `/clusters/${cluster.id}/backups`;
  if (OF_PROTECTION.includes(rule)) return `/clusters/${cluster.id}/backups/tables`;
  if (rule === 'run-failed' || rule === 'run-ended') return `/clusters/${cluster.id}/runs`;
  return subject ? `/clusters/${cluster.id}/logs?node=${encodeURIComponent(subject)}` : undefined;
}
