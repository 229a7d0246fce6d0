// The last results of the probes. Alerts and Health both read them.
import type { Finding } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import type { Remedy, Text } from '@/lib/core/text';

export const probeNames = ['readiness', 'tables'] as const;
export type ProbeName = (typeof probeNames)[number];

/** At most one per rule and subject. */
export interface ProbeProblem<Kind extends string = string> {
  /** The check that reports it. */
  rule: Kind;
  /** An alias, an address, or empty for the cluster. */
  subject: string;
  message: Text;
  seen: string;
  /** These two replace the rule's own. */
  remedy?: Remedy | undefined;
  severity?: 'warning' | 'critical';
  /** What the message lists. An alert is sent again when this grows. */
  names?: string[];
}

export interface ProbeOutcome {
  problems: ProbeProblem[];
  /** What endangers the backups. Health shows it, but it raises no alert. */
  backups?: Finding[];
  /** What the probe could not check. Open alerts about these subjects stand; an empty one stands for all. */
  gaps: { subject: string; why: Text }[];
  /** Deck's queries cannot tell whether tables can be read, or could not repeat a read that had failed. */
  isUnread?: true;
}

export interface ProbeResult extends ProbeOutcome {
  at: number;
  /** The length of a round, which grows with the fleet. */
  everyMs: number;
}

export type ProbeResults = Partial<Record<ProbeName, ProbeResult>>;

/** Returns the live object, so that cached facts see new results. */
export function probeResults(clusterId: string): ProbeResults {
  const all = singleton('probe-results', () => new Map<string, ProbeResults>());
  const results = all.get(clusterId) ?? {};
  all.set(clusterId, results);
  return results;
}
