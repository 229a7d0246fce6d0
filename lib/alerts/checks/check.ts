// What a check declares.

import type { Maintenance } from '@/lib/cluster/records/maintenance';
import type { JobState } from '@/lib/core/scheduler/scheduler';
import type { Remedy, Text } from '@/lib/core/text';
import type { ProbeName, ProbeProblem } from '@/lib/monitoring/probes/results';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import type { OpenDraft } from '@/lib/operations/deploy/attempts/public-password';
import type { Incident } from '@/lib/state/answers';
import type { ClusterState, NodeState } from '@/lib/state/types';
import type { Facts } from '../observe/types';
import type { Severity } from '../severity';
import type { Related } from './links';

/** The input of one evaluation. */
export interface Scene {
  /** Subjects with an open or pending alert. If given, `good` observations of other subjects may be omitted. */
  tracked?: ReadonlySet<string>;
  /** Absent until the first poll. */
  status?: ClusterStatus;
  state: ClusterState;
  facts: Facts;
  /** Nodes that a run is working on. Checks read these two only through `excuses.ts`. */
  busy: ReadonlySet<string>;
  /** Nodes stopped on purpose and not started since. */
  stopped: ReadonlySet<string>;
  now: number;
}

/** Broken now, liable to break, or over. */
export type Nature = 'broken' | 'risk' | 'past';

/** A check's result for one subject, or without one for the cluster. An unknown state has no result. */
export interface Observed extends Omit<ProbeProblem, 'rule' | 'subject' | 'severity'> {
  subject?: string;
  /**
   * - `between`: better than the limit, but not by enough to clear the alert.
   * - `superseded`: a worse rule applies. An open alert stays open and takes this message, because its own is outdated.
   */
  state: 'bad' | 'between' | 'superseded' | 'good';
  /** These two override the rule's and the check's. */
  severity?: Severity;
  nature?: Nature;
  /** When it happened, if it is an event. */
  at?: number;
  /** What an accepted risk must cover, if not `names`. */
  affects?: string[];
  /** Health lists it, but it raises no alert. */
  isQuiet?: boolean;
}

/** The settings of one alert kind. */
export interface Setting {
  kind: string;
  enabled: boolean;
  severity: Severity;
  /** Limit in the unit of the kind; null where it has none. */
  threshold: number | null;
  /** Seconds that the condition must last before the alert is raised. */
  forS: number;
  /** Seconds that the condition must be gone before the alert is cleared. */
  clearS: number;
}

export interface Limit {
  unit: Text;
  min: number;
  max: number;
  step: number;
  /** Which values alert sooner, or for longer. */
  stricter: 'higher' | 'lower';
}

/** A path that is absolute, or relative to the cluster. */
export type Page =
  | string
  | ((found: {
      subject: string;
      seen: string;
      names?: string[] | undefined;
      hostId?: string | undefined;
    }) => string);

export interface DeckFacts {
  jobs: JobState[];
  channels: { name: string; lastError?: string | undefined; hasUndelivered?: boolean }[];
  /** The API tokens that have been used and are not revoked. */
  tokens: { name: string; owner: string; createdAt: Date; expiresAt: Date; lastUsedAt: Date }[];
  openDrafts: OpenDraft[];
  /** Of the data directory, in bytes. */
  disk: { free: number; database: number };
  now: number;
}

type Watched = 'nodes' | 'clocks' | 'replicas' | 'licence' | 'configuration' | 'backups' | 'streams' | 'logs';

/** `Name` is what its causes may name. */
export interface Check<Name extends string = string> extends Related<Name> {
  name: Text;
  /** Says when it is raised. */
  explanation: Text;
  remedy: Remedy;
  /** Returns a remedy that fits an open alert better. */
  remedyFor?(subject: string, nodes: NodeState[], incident: Incident | undefined): Text | undefined;
  limit?: Limit;
  /** Each of its alerts has its own severity. */
  hasOwnSeverity?: boolean;
  standard: Omit<Setting, 'kind'>;
  nature: Nature;
  /** Its part in an incident of availability: nodes that are out, the cluster's service, or a trace that outlasts both. */
  concerns?: 'nodes' | 'service' | 'record';
  /** While it has no effect on clients, people get it as a warning. */
  isMildWhileServed?: boolean;
  /** The errors that its nodes log while it is open are its evidence, and no news. */
  explainsLogs?: boolean;
  onCharts?: 'outage' | 'restart';
  /** The readings that it judges, which give its area and age in Health. Without them, Health omits it. */
  source?: Watched | ProbeName | 'runs';
  /** Replaces the rule's threshold in Health. */
  healthThreshold?: number;
  /** The keys of findings and other problems that are only evidence while this problem is present. */
  includes?: string[];
  /** Shows the evidence. By default, the subject's host or log. */
  page?: Page;
  /** Returns the part of a subject that people are shown. */
  label?(subject: string): string;
  /** Where it is fixed, if elsewhere. */
  fixPage?: Page;
  /** Returns what `seen` adds to the message. By default all of it, unless the message has all its words. */
  evidence?(seen: string): string;
  /** Whether a maintenance explains a result, which then neither raises an alert nor resolves one. */
  isExcused?(scene: Scene, result: Observed): boolean;
  /** The same for a probe, whose result outlasts the maintenance. */
  isProbeExcused?(away: Maintenance, subject: string): boolean;
  /** Whether an open alert ends when its subject has no result. By default it stands. */
  isOver?(scene: Scene, subject: string): boolean;
  /** A check judges either each cluster or Deck itself. Both are pure. */
  judge?(scene: Scene, setting: Setting): Iterable<Observed>;
  judgeDeck?(facts: DeckFacts): Observed[];
}

export type Checks = Record<string, Check>;

/** What helps depends on the cluster's state. An open alert names the step itself. */
export const seeNextStep: Text = {
  en: 'Follow the next step that Deck shows for the cluster.',
  zh: '请按 Deck 为该集群给出的下一步操作。',
};

export const standard = (
  severity: Severity,
  forS: number,
  clearS: number,
  threshold: number | null = null,
): Check['standard'] => ({ enabled: true, severity, threshold, forS, clearS });
