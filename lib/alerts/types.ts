import type { ConnectionProblem } from '@/lib/clusters/connection-problems';
import type { ScheduleState } from '@/lib/operations/backup/types';
import type { OffsiteState } from '@/lib/protection/offsite';
import type { Protection } from '@/lib/protection/state';
import type { ReplicaReport } from '@/lib/replicas/types';
import type { RunStatus } from '@/lib/runs/view';
import type { ClusterStatus } from '@/lib/status/types';
import type { Text } from '@/lib/text';

/** From grave to light. */
export const severities = ['critical', 'warning', 'info'] as const;
export type Severity = (typeof severities)[number];

export const alertKinds = [
  'node-down',
  'host-unreachable',
  'no-leader',
  'quorum-lost',
  'quorum-at-risk',
  'memory-high',
  'disk-low',
  'replica-damaged',
  'licence-expired',
  'licence-expiring',
  'clock-skew',
  'status-stale',
  'config-drift',
  'restart-pending',
  'backup-missing',
  'table-backup-failed',
  'table-backup-overdue',
  'restore-drill-failed',
  'restore-drill-overdue',
  'database-unprotected',
  'offsite-behind',
  'run-failed',
  'run-ended',
  'job-failed',
  'log-line',
  'login-rejected',
  'certificate-changed',
] as const;
export type AlertKind = (typeof alertKinds)[number];

/** The settings of one alert kind. */
export interface Rule {
  kind: AlertKind;
  enabled: boolean;
  severity: Severity;
  /** Limit in the unit of the kind; null where the kind has none. */
  threshold: number | null;
  /** Seconds that it must last before it is raised. */
  forS: number;
  /** Seconds that it must be over before it is cleared. */
  clearS: number;
}

/** How far a host's clock is ahead of Deck's, and how sure that is. */
export interface Clock {
  offsetMs: number;
  uncertaintyMs: number;
}

/** The newest run of a cluster that has come to an end; `at` in ms since 1970. */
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

/** A line in the log of a node that was looked for; `at` in ms since 1970, when Deck read it. */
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
  /** Absent while a run is under way. */
  lastRun?: EndedRun;
  logHits?: LogHit[];
  connections?: ConnectionProblem[];
  /** Installed memory in bytes, by address. */
  hostMemory: Record<string, number>;
  /** By address. */
  clocks: Record<string, Clock>;
}

/** The input of one evaluation. */
export interface Scene {
  /** Subjects with an open or pending alert. If given, good news about other subjects may be left out. */
  tracked?: ReadonlySet<string>;
  /** Absent until the first poll. */
  status?: ClusterStatus;
  facts: Facts;
  /** Nodes that a run works on at present: nothing is concluded about them. */
  busy: ReadonlySet<string>;
  /** Nodes stopped on purpose and not started since. */
  stopped: ReadonlySet<string>;
  now: number;
}

/** What one look says about one subject of a rule; what cannot be known is not observed at all. */
export interface Observation {
  kind: AlertKind;
  /** An alias, an address, a job, or empty for the cluster itself. */
  subject: string;
  /** `between`: better than the limit, but not by enough to call it over. */
  state: 'bad' | 'between' | 'good';
  /** Where it is not that of the rule. */
  severity?: Severity;
  message: Text;
  /** Observed values and names, untranslated. */
  seen: string;
}

/** An observation before its rule is known; without a subject it is about the cluster itself. */
export type Observed = Omit<Observation, 'kind' | 'subject'> & { subject?: string };

export type AlertEvent =
  | { type: 'raise'; kind: AlertKind; subject: string; severity: Severity; message: Text; seen: string }
  | { type: 'clear'; kind: AlertKind; subject: string };
