import { observeReplicas } from '@/lib/operations/replicas/health/alert';
import { connectionKinds } from './kinds-connections';
import { protectionKinds } from './kinds-protection';
import { streamKinds } from './kinds-streams';
import { besideMaintenance } from './maintenance';
import { observeBackups } from './observe-backups';
import {
  OWN_CLOCK,
  observeAge,
  observeClocks,
  observeDrift,
  observeLicenceEnd,
  observeLicenceExpired,
} from './observe-cluster';
import { observeConnections } from './observe-connections';
import { observeJobs, observeMissedJobs } from './observe-jobs';
import { observeLogLines } from './observe-log-lines';
import {
  observeDisk,
  observeDown,
  observeHosts,
  observeMemory,
  observeRestarts,
  observeSsh,
} from './observe-nodes';
import { observeOffsite } from './observe-offsite';
import { isProbed, observeProbe } from './observe-probes';
import { observeProtection } from './observe-protection';
import { observeLeader, observeQuorumLost, observeQuorumRisk } from './observe-quorum';
import { observeReplicationLag, observeReplicationStop } from './observe-replication';
import {
  observeDamage,
  observeRehearsal,
  observeRowLoss,
  observeUnreachable,
  observeUnverified,
} from './observe-restore-points';
import { observeEndedRun, observeFailedRun } from './observe-runs';
import { observeCertificates, observeDoubt, observeUnplannedRestarts } from './observe-service';
import {
  observeBacklog,
  observeEngines,
  observeFailing,
  observeFullQueues,
  observeLost,
  observeMissingWork,
  observeStuck,
} from './observe-streams';
import type { AlertKind, Observation, Observed, Rule, Scene } from './types';

const observers: Record<AlertKind, (scene: Scene, rule: Rule) => Iterable<Observed>> = {
  'node-down': observeDown,
  'host-unreachable': observeHosts,
  'ssh-failed': observeSsh,
  'no-leader': observeLeader,
  'quorum-lost': observeQuorumLost,
  'quorum-at-risk': observeQuorumRisk,
  'start-at-risk': observeProbe,
  'directory-unwritable': observeProbe,
  'peer-unreachable': observeProbe,
  'removed-node-running': observeProbe,
  'read-failed': observeProbe,
  'write-failed': observeProbe,
  'databases-missing': observeProbe,
  'node-restarted': observeUnplannedRestarts,
  'memory-high': observeMemory,
  'disk-low': observeDisk,
  'replica-damaged': ({ facts }) => observeReplicas(facts.replicas),
  'licence-expired': observeLicenceExpired,
  'licence-expiring': observeLicenceEnd,
  'clock-skew': observeClocks,
  'status-stale': observeAge,
  'service-unknown': observeDoubt,
  'config-drift': observeDrift,
  'restart-pending': observeRestarts,
  'backup-missing': observeBackups,
  'table-backup-failed': observeProtection,
  'table-backup-overdue': observeProtection,
  'restore-drill-failed': observeProtection,
  'restore-drill-overdue': observeProtection,
  'database-unprotected': observeProtection,
  'backup-rehearsal-failed': observeRehearsal,
  'backup-damaged': observeDamage,
  'backup-unreachable': observeUnreachable,
  'backup-unverified': observeUnverified,
  'table-rows-lost': observeRowLoss,
  'offsite-behind': observeOffsite,
  'run-failed': observeFailedRun,
  'run-ended': observeEndedRun,
  'job-failed': observeJobs,
  'job-missed': observeMissedJobs,
  'work-missing': observeMissingWork,
  'stream-backlog': observeBacklog,
  'stream-queue-full': observeFullQueues,
  'stream-failing': observeFailing,
  'stream-stuck': observeStuck,
  'stream-lost': observeLost,
  'stream-engine-failed': observeEngines,
  'replication-stopped': observeReplicationStop,
  'replication-behind': observeReplicationLag,
  'log-line': observeLogLines,
  'login-rejected': observeConnections,
  'certificate-changed': observeConnections,
  'certificate-expiring': observeCertificates,
  // Not about a cluster: see deck-evaluator.ts.
  'deck-job-failing': () => [],
  'channel-failing': () => [],
};

/** Returns the observations for each enabled rule, omitting unknown ones. */
export function observe(whole: Scene, rules: Rule[]): Observation[] {
  return besideMaintenance(whole, (scene) =>
    rules
      .filter(({ enabled }) => enabled)
      .flatMap((rule) =>
        [...observers[rule.kind](scene, rule)].map((seen) => ({ kind: rule.kind, subject: '', ...seen })),
      ),
  );
}

/** Kinds whose subject is a node or a host, and so can leave the cluster. */
const named: AlertKind[] = [
  'node-down',
  'host-unreachable',
  'ssh-failed',
  'memory-high',
  'disk-low',
  'clock-skew',
  'restart-pending',
];

const isNamed = (kind: AlertKind, subject: string): boolean =>
  named.includes(kind) || (kind in streamKinds && subject !== '');

/** Returns whether this kind is event-based and its events were read, so that no event means the alert can clear. */
const isEvent = (
  kind: AlertKind,
  { failedJobs, logHits, protection, connections, missingWork, starts, certificates }: Scene['facts'],
) =>
  (kind === 'job-failed' && failedJobs) ||
  (kind === 'work-missing' && missingWork) ||
  (kind === 'node-restarted' && starts) ||
  (kind === 'certificate-expiring' && certificates) ||
  kind === 'offsite-behind' ||
  (kind === 'log-line' && logHits) ||
  (kind in protectionKinds && protection) ||
  (kind in connectionKinds && connections);

/**
 * Returns `good` observations for unobserved open alerts whose node or host has left the cluster, or whose job
 * failure or log line has not recurred. Nothing else would ever clear them.
 */
export function observeGone(scene: Scene, open: { kind: AlertKind; subject: string }[]): Observation[] {
  const { status } = scene;
  if (open.length === 0 || !status || status.nodes.length === 0) return [];
  const present = new Set([OWN_CLOCK, ...status.nodes.flatMap(({ alias, host }) => [alias, host])]);
  return open
    .filter(
      ({ kind, subject }) =>
        isEvent(kind, scene.facts) ||
        isProbed(kind, subject, scene.facts) ||
        (isNamed(kind, subject) && !present.has(subject)),
    )
    .map(({ kind, subject }) => ({
      kind,
      subject,
      state: 'good' as const,
      message: { en: `${subject} is resolved.`, zh: `${subject} 已结束。` },
      seen: '',
    }));
}
