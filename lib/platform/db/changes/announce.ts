// Tells open pages which subjects have changed. A write to the database announces itself.

import { type Change, merged, type Subject, subjects } from '@/lib/core/changes/subjects';
import { singleton } from '@/lib/core/singleton';
import type { Prisma } from '../generated/client';
import type { Rows, Tables } from './tables';

/** A table that is not listed is shown on no page, or changes too often for pages to follow it. */
const TABLES: Partial<Record<Subject, Prisma.ModelName[]>> = {
  clusters: ['Cluster', 'ClusterHost', 'Installation', 'NodeCertificate', 'RejectedLogin', 'ServerMove'],
  runs: ['Run', 'Upgrade', 'CheckWaiver'],
  config: ['ConfigRevision', 'RestartMark'],
  backups: [
    'Backup',
    'BackupPolicy',
    'RestorePoint',
    'RestoreDrill',
    'OffsiteTarget',
    'OffsiteCopy',
    'OffsiteAttempt',
  ],
  // Reviews and idle checks write the first two, which must not outdate an open review.
  health: [
    'CompatibilityCheck',
    'ConfigDrift',
    'Inspection',
    'AcceptedRisk',
    'ReportSchedule',
    'HealthReport',
    'StackTrace',
  ],
  alerts: [
    'Alert',
    'AlertIncident',
    'AlertRule',
    'ClusterThreshold',
    'LogPattern',
    'AlertChannel',
    'AlertSilence',
    'AlertDelivery',
  ],
  approvals: ['ChangePolicy', 'ChangeRequest'],
  hosts: ['Host', 'Credential'],
  packages: ['Package', 'Licence', 'PluginFile'],
  users: ['User', 'ClusterGrant'],
  audit: ['AuditEntry'],
};
const subjectOf = new Map<string, Subject>(
  subjects.flatMap((subject) => TABLES[subject]?.map((table) => [table, subject] as const) ?? []),
);

const GATHER_MS = 200;
const KEPT = 1000;

type Listener = (changes: Change[]) => void;

const state = () =>
  singleton('changes', () => ({
    gathered: [] as Change[],
    past: [] as Change[],
    /** What happened before this is unknown. */
    knownFrom: Date.now(),
    listeners: new Set<Listener>(),
  }));

function tell(): void {
  const { gathered, past, listeners } = state();
  const changes = merged(gathered.splice(0));
  past.push(...changes);
  for (const { at } of past.splice(0, past.length - KEPT)) state().knownFrom = at;
  for (const listener of listeners) listener(changes);
}

/** Announces a change that no listed table shows, such as one inside DolphinDB. */
export function announce(changed: readonly Subject[], clusters?: string[]): void {
  const { gathered } = state();
  const isFirst = gathered.length === 0;
  const added = changed.map((subject) => ({ subject, clusters, at: Date.now() }));
  state().gathered = merged([...gathered, ...added]);
  if (isFirst && changed.length > 0) setTimeout(tell, GATHER_MS).unref();
}

export function announceRows(rows: Rows, tables: Tables): void {
  for (const [table, keys] of rows) {
    const subject = subjectOf.get(table);
    const hasCluster = table === 'Cluster' || tables.get(table)?.keys.includes('clusterId');
    if (subject)
      announce([subject], hasCluster && keys !== 'all' && !keys.has('null') ? [...keys] : undefined);
  }
}

/** Calls `listener` with the changes of the last `missedMs`, and with later ones until `signal` is aborted. */
export function followChanges(missedMs: number, listener: Listener, signal: AbortSignal): void {
  const { past, knownFrom, listeners } = state();
  const from = Date.now() - missedMs;
  const unknown = from < knownFrom ? subjects.map((subject) => ({ subject, at: knownFrom })) : [];
  listener(merged([...unknown, ...past.filter(({ at }) => at >= from)]));
  listeners.add(listener);
  signal.addEventListener('abort', () => listeners.delete(listener));
}
