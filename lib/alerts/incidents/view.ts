import { z } from 'zod';
import type { NamedCluster } from '@/lib/core/names/cluster-environment';
import type { Remedy, Text } from '@/lib/core/text';
import type { Effect } from '@/lib/state/answers';
import { type AlertKind, alertKinds } from '../checks/list';
import type { Presented } from '../checks/present';
import { type Severity, severities } from '../severity';
import type { Affected } from './effect-text';

/** An alert as pages show it; times are ISO 8601 in UTC. */
export interface AlertRow extends Presented {
  id: string;
  rule: AlertKind;
  severity: Severity;
  cluster: NamedCluster | null;
  subject: string;
  /** The inventory host, if the subject is one. */
  hostId?: string;
  message: Text;
  seen: string;
  raisedAt: string;
  clearedAt?: string;
  acknowledgedAt?: string;
  acknowledgedBy?: string;
  /** A silence has kept it from being sent. */
  withheld?: boolean;
  /** A silence covers it now. Only the open alerts of an incident say so. */
  silenced?: boolean;
}

/** One cause with all of its alerts, as pages show it. */
export interface IncidentView {
  id: string;
  cluster: AlertRow['cluster'];
  severity: Severity;
  /** Its effect on clients now or, once it has closed, at its worst. Absent if it does not concern the service. */
  effect?: Effect | undefined;
  /** The cause. */
  title: Text;
  /** The next step, while it is open. */
  remedy?: Remedy | undefined;
  openedAt: string;
  closedAt?: string | undefined;
  acknowledgedAt?: string | undefined;
  acknowledgedBy?: string | undefined;
  /** Silences cover all of its open alerts. */
  silenced?: boolean;
  affectedMs: Affected;
  timeline: { at: string; text: Text }[];
  /** The one that says most comes first. */
  alerts: AlertRow[];
}

export interface OpenIncidents {
  incidents: IncidentView[];
  /** The server's time in ms, from which ages are computed. */
  now: number;
}

/** Filters of the alert history page. */
export const HistoryFilter = z.object({
  cluster: z.string().max(60).optional(),
  rule: z.enum(alertKinds).optional(),
  severity: z.enum(severities).optional(),
  /** Id of the last row on the previous page. */
  after: z.string().max(60).optional(),
});
export type HistoryFilter = z.infer<typeof HistoryFilter>;
