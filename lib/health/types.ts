import type { Nature } from '@/lib/alerts/checks/check';
import type { Remedy, Text } from '@/lib/core/text';
import type { HostMemory } from '@/lib/monitoring/probes/sightings';
import type { Answers } from '@/lib/state/answers';
import type { BackupVerdict } from '@/lib/table-backups/policies/verdict';

/** Worst first. `unknown` means that a check has no current result. Notes (`info`) do not affect the verdict. */
export const levels = ['critical', 'warning', 'unknown', 'info'] as const;
export type Level = (typeof levels)[number];

export const verdicts = ['critical', 'warning', 'unknown', 'healthy'] as const;
export type HealthVerdict = (typeof verdicts)[number];

export const areas = [
  'nodes',
  'readiness',
  'tables',
  'hosts',
  'containers',
  'configuration',
  'backups',
  'replicas',
  'streams',
  'logs',
  'licence',
  'services',
  'compatibility',
  'inspection',
  'notifications',
  'runs',
] as const;
export type Area = (typeof areas)[number];

/** One occurrence of a problem. */
export interface Evidence {
  /** A node, host, database or file. Empty for the cluster itself. */
  subject: string;
  message: Text;
  /** Observed values, untranslated. */
  seen?: string;
  /** When it was observed, in ms since 1970. Absent if the check has never run. */
  at?: number;
  remedy?: Remedy;
  /** The page with the fix for this subject. */
  href: string;
}

/** Times are in ms since 1970. */
export interface Acceptance {
  reason: string;
  by: string;
  endsAt: number;
}

/** One problem, with all its occurrences. */
export interface HealthEntry {
  /** An alert rule, a finding's code, or `not-checked:` and a check. The same for as long as the problem lasts. */
  key: string;
  area: Area;
  level: Level;
  nature: Nature;
  title: Text;
  /** Everything that it affects. */
  subjects: string[];
  /** The first occurrences, and the number of those left out. */
  evidence: Evidence[];
  omitted: number;
  fix: { label: Text; href: string };
  /** Part of setting up a new cluster. */
  nextStep?: boolean;
  accepted?: Acceptance;
  /** The key of the incident that explains it. */
  incident?: string;
}

export interface AreaState {
  area: Area;
  /** False if any of its checks has no current result. */
  checked: boolean;
  /** The worst that is known of it, from its entries and the cluster's state. Absent if it is good. */
  level?: Level | undefined;
  /** The time of its oldest evidence. */
  at?: number;
}

/** What a list of clusters shows beside each verdict. */
export interface Attention {
  cause?: Text | undefined;
  /** The fullest one. `share` is from 0 to 1. */
  disk?: { alias: string; share: number } | undefined;
  /** It has either an ISO time or the reason why there is none. */
  backup: { at?: string | undefined; missing?: Text | undefined; verdict?: BackupVerdict | undefined };
  /** The number of nodes that wait for a restart. */
  restarts: number;
  /** The number of entries that differ. Null until Deck has compared them all. */
  drift: number | null;
  /** Those that were open at any time in the last seven days. */
  incidents: number;
}

export interface HealthSummary {
  clusterId: string;
  /** Ignores accepted risks. */
  verdict: HealthVerdict;
  /** Only what is broken now. `unknown` means that Deck cannot tell whether clients are served. */
  current: HealthVerdict;
  /** The risks that are neither notes, accepted nor part of an incident. */
  risks: number;
  /** One of them is critical. Only for the console's badges. */
  hasCriticalRisk?: true;
  counts: Record<Level | 'accepted', number>;
  /** Only in lists of clusters. */
  attention?: Attention;
  /** The versions of the running nodes, oldest first. Absent unless they differ. */
  versions?: string[] | undefined;
  /** Only for the console's badges. */
  answers?: Pick<Answers, 'service'>;
  at: number;
}

/** The results of the checks, as a report stores them. */
export interface Assessment extends HealthSummary {
  /** Worst first, and accepted risks last. */
  entries: HealthEntry[];
  areas: AreaState[];
}

export interface ReplicaFigure {
  /** Absent if the replicas are good. */
  level?: Level;
  value: Text;
  detail?: Text;
}

export interface BackupFigure {
  /** A time in ms since 1970, or why there is none. */
  last: number | Text;
  verdict?: BackupVerdict;
}

export interface Health extends Assessment {
  figures: { replicas: ReplicaFigure; backup: BackupFigure; config: Pick<Attention, 'restarts' | 'drift'> };
  clusterName: string;
  answers: Answers;
}

export interface HealthView extends Health {
  /** Checks are running, so the list may change soon. */
  checking: boolean;
  /** By host id. A host that Deck has not measured is absent. */
  memory: Record<string, HostMemory>;
}
