import { z } from 'zod';
import type { Text } from '@/lib/core/text';
import { type AlertKind, alertKinds, type Severity, severities } from './types';

/** An alert as pages show it; times are ISO 8601 in UTC. */
export interface AlertRow {
  id: string;
  rule: AlertKind;
  severity: Severity;
  cluster: { id: string; name: string } | null;
  subject: string;
  /** The inventory host, if the subject is one. */
  hostId?: string;
  message: Text;
  /** Replaces the rule's remedy. */
  remedy?: Text | undefined;
  /** The key of the incident that explains an open alert. */
  incident?: string;
  seen: string;
  raisedAt: string;
  clearedAt?: string;
  acknowledgedAt?: string;
  acknowledgedBy?: string;
  /** A silence has kept it from being sent. */
  withheld?: boolean;
}

export interface OpenAlerts {
  alerts: AlertRow[];
  /** The server's time in ms, from which ages are computed. */
  now: number;
}

/** Filters of the alert history page. */
export const HistoryFilter = z.object({
  cluster: z.string().max(60).optional(),
  rule: z.enum(alertKinds).optional(),
  severity: z.enum(severities).optional(),
  /** Id of the last alert on the previous page. */
  after: z.string().max(60).optional(),
});
export type HistoryFilter = z.infer<typeof HistoryFilter>;
