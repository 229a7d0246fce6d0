import type { ScheduleState } from '@/lib/cluster/backup-files/types';
import type { CertificateRow } from '@/lib/cluster/records/certificates';
import type { ConnectionProblem } from '@/lib/cluster/records/connection-problems';
import type { Maintenance } from '@/lib/cluster/records/maintenance';
import type { NodeStarts } from '@/lib/cluster/records/probe-notes';
import type { MissingWork } from '@/lib/cluster/workloads/missing';
import type { Text } from '@/lib/core/text';
import type { ProbeResults } from '@/lib/monitoring/probes/results';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import type { ClusterStreams } from '@/lib/monitoring/streams/state';
import type { ReplicaReport } from '@/lib/operations/replicas/health/types';
import type { RunStatus } from '@/lib/runs/view';
import type { ClusterState } from '@/lib/state/types';
import type { OffsiteState } from '@/lib/table-backups/policies/offsite';
import type { Protection } from '@/lib/table-backups/policies/state';

/** From most to least severe. */
export const severities = ['critical', 'warning', 'info'] as const;
export type Severity = (typeof severities)[number];

export const alertKinds = [
  'node-down',
  'host-unreachable',
  'ssh-failed',
  'no-leader',
  'quorum-lost',
  'quorum-at-risk',
  'start-at-risk',
  'directory-unwritable',
  'peer-unreachable',
  'removed-node-running',
  'read-failed',
  'write-failed',
  'databases-missing',
  'node-restarted',
  'memory-high',
  'disk-low',
  'replica-damaged',
  'licence-expired',
  'licence-expiring',
  'clock-skew',
  'status-stale',
  'service-unknown',
  'config-drift',
  'restart-pending',
  'backup-missing',
  'table-backup-failed',
  'table-backup-overdue',
  'restore-drill-failed',
  'restore-drill-overdue',
  'database-unprotected',
  'backup-rehearsal-failed',
  'backup-damaged',
  'backup-unreachable',
  'backup-unverified',
  'table-rows-lost',
  'offsite-behind',
  'run-failed',
  'run-ended',
  'job-failed',
  'job-missed',
  'work-missing',
  'stream-backlog',
  'stream-queue-full',
  'stream-failing',
  'stream-stuck',
  'stream-lost',
  'stream-engine-failed',
  'replication-stopped',
  'replication-behind',
  'log-line',
  'login-rejected',
  'certificate-changed',
  'certificate-expiring',
  'deck-job-failing',
  'channel-failing',
] as const;
export type AlertKind = (typeof alertKinds)[number];

/** The settings of one alert kind. */
export interface Rule {
  kind: AlertKind;
  enabled: boolean;
  severity: Severity;
  /** Limit in the unit of the kind; null where the kind has none. */
  threshold: number | null;
  /** Seconds that the condition must last before the alert is raised. */
  forS: number;
  /** Seconds that the condition must be gone before the alert is cleared. */
  clearS: number;
}

/** How far a host's clock is ahead of Deck's, and the uncertainty of that measurement. */
export interface Clock {
  offsetMs: number;
  uncertaintyMs: number;
}

/** A cluster's most recent finished run. `at` is in ms since 1970. */
export interface EndedRun {
  title: Text;
  status: RunStatus;
  at: number;
  /** Why it failed. */
  why?: Text;
}

/** A background job that failed; `at` in ms since 1970. */
export interface FailedJob {
  node: string;
  id: string;
  text: string;
  at: number;
  error: string;
}

/** A node log line that matched a search pattern. `at` is when Deck read it, in ms since 1970. */
export interface LogHit {
  alias: string;
  /** The matched pattern and its display name. */
  pattern: string;
  name: Text;
  severity: Severity;
  line: string;
  at: number;
}

/** Facts about a cluster besides its live status. Unchecked ones are absent. */
export interface Facts {
  /** Each host's present or last maintenance. */
  maintenance?: Maintenance[];
  /** Expiry (`YYYY-MM-DD`) of the stored licence, for servers that do not report it. */
  licenceExpires?: string;
  /** Drifted entries that are not ignored. */
  drift?: string[];
  restartMarks?: { alias: string; since: number }[];
  backups: ScheduleState;
  protection?: Protection;
  replicas?: ReplicaReport | undefined;
  offsite?: OffsiteState[];
  failedJobs?: FailedJob[];
  /** The live state, which is newer than the other facts. */
  streams?: ClusterStreams;
  /** Live as well. */
  probes?: ProbeResults;
  missingWork?: MissingWork[];
  /** Absent while a run is under way. */
  lastRun?: EndedRun;
  /** A run with an open alert, which no newer run has made up for. */
  earlierFailure?: EndedRun;
  logHits?: LogHit[];
  connections?: ConnectionProblem[];
  certificates?: CertificateRow[];
  starts?: NodeStarts[];
  /** Installed memory in bytes, by address. */
  hostMemory: Record<string, number>;
  /** By address. */
  clocks: Record<string, Clock>;
}

/** The input of one evaluation. */
export interface Scene {
  /** Subjects with an open or pending alert. If given, `good` observations of other subjects may be omitted. */
  tracked?: ReadonlySet<string>;
  /** Absent until the first poll. */
  status?: ClusterStatus;
  state: ClusterState;
  facts: Facts;
  /** Nodes that a run is working on. They are not evaluated. */
  busy: ReadonlySet<string>;
  /** Nodes stopped on purpose and not started since. */
  stopped: ReadonlySet<string>;
  now: number;
}

/** The result of one check for one subject of a rule. An unknown state produces no observation. */
export interface Observation {
  kind: AlertKind;
  /** An alias, an address, a job, or empty for the cluster itself. */
  subject: string;
  /**
   * - `between`: better than the limit, but not by enough to clear the alert.
   * - `superseded`: a worse rule applies. An open alert stays open and takes this message, because its own is outdated.
   */
  state: 'bad' | 'between' | 'superseded' | 'good';
  /** Overrides the rule's severity. */
  severity?: Severity;
  message: Text;
  /** Observed values and names, untranslated. */
  seen: string;
  /** What the message lists. An open alert follows this list, and is sent again when it grows. */
  names?: string[];
  /** Replaces the rule's remedy on the Health page. */
  remedy?: Text | undefined;
}

/** An observation before its rule is known; without a subject it is about the cluster itself. */
export type Observed = Omit<Observation, 'kind' | 'subject'> & { subject?: string };

export type AlertEvent =
  | { type: 'raise'; kind: AlertKind; subject: string; severity: Severity; message: Text; seen: string }
  | { type: 'change'; kind: AlertKind; subject: string; message: Text; seen: string; isWorse: boolean }
  | { type: 'clear'; kind: AlertKind; subject: string };
