import { kinds } from '@/lib/alerts/kinds';
import type { Target } from '@/lib/core/remedies/target';
import type { Text } from '@/lib/core/text';

type Kind = keyof typeof kinds;

/** These are not beside their remedies, because the browser loads `kinds`. */
const TARGETS: Partial<Record<Kind, Target[]>> = {
  'login-rejected': [
    'POST /clusters/{clusterId}/login/retry',
    'POST /hosts/{hostId}/login/retry',
    'page connections',
  ],
  'certificate-changed': ['page connections'],
  'channel-failing': ['POST /channels/{channelId}/test', 'page channels'],
  'offsite-behind': ['page offsite-copies'],
  'table-backup-failed': ['page metadata-backups', 'page backup-policies'],
  'table-backup-overdue': ['operation table-backup', 'page metadata-backups', 'page backup-policies'],
  'restore-drill-failed': ['page metadata-backups', 'page backup-policies'],
  'restore-drill-overdue': ['page metadata-backups', 'page backup-policies'],
  'database-unprotected': ['page metadata-backups', 'page backup-policies'],
  'backup-rehearsal-failed': ['operation rehearse', 'page upgrade'],
  'backup-damaged': ['operation verify-restore-point'],
  'backup-unreachable': ['operation table-backup', 'page backup-policies', 'page restore-points'],
  'backup-unverified': ['operation verify-restore-point', 'page metadata-backups', 'page backup-policies'],
  'certificate-expiring': ['page connections'],
  'work-missing': ['POST /clusters/{clusterId}/streams/dismiss-missing'],
  'stream-backlog': ['page streams'],
  'stream-queue-full': ['page streams'],
  'stream-failing': ['page streams'],
  'stream-lost': ['POST /clusters/{clusterId}/streams/dismiss-lost'],
  'stream-engine-failed': ['page streams'],
  'node-down': ['page overview'],
  'licence-expired': ['page licence'],
  'licence-expiring': ['page licence'],
  'backup-missing': ['page runs'],
  'job-failed': ['page jobs'],
  'replica-damaged': ['page replicas'],
};

/** Returns the remedy of an alert rule, with its targets. */
export function alertRemedy(kind: Kind): Text {
  const targets = TARGETS[kind];
  return { ...kinds[kind].remedy, ...(targets && { targets }) };
}
