import 'server-only';
import { z } from 'zod';
import { acknowledgeAlert, acknowledgeIncident } from '@/lib/alerts/incidents/acknowledge';
import { findIncidents, openIncidents } from '@/lib/alerts/incidents/queries';
import type { IncidentView } from '@/lib/alerts/incidents/view';
import { severities } from '@/lib/alerts/severity';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { notVisible, visibleClusters, wantedClusters } from '@/lib/core/access/access';
import { outagesOf } from '@/lib/monitoring/outages/outages';
import { db } from '@/lib/platform/db/client';
import type { Alert as Stored } from '@/lib/platform/db/generated/client';
import { effectKinds } from '@/lib/state/effect';
import { byId } from '../lookups';
import { olderThanCursor, Paging, pageOf, toPage } from '../paging';
import { request } from '../request';
import { Flag, named, Text, Time } from '../schemas';

const Alert = named(
  'Alert',
  z.object({
    id: z.string(),
    rule: z.string(),
    severity: z.enum(severities),
    clusterId: z.string().nullable(),
    subject: z
      .string()
      .describe('The node or host that the alert is about. Empty if the alert is about the whole cluster.'),
    message: Text,
    seen: z.string(),
    raisedAt: Time,
    clearedAt: Time.nullable(),
    acknowledgedAt: Time.nullable(),
    acknowledgedBy: z.string().nullable(),
    incidentId: z.string().nullable(),
  }),
);
export type Alert = z.infer<typeof Alert>;

const alertView = (alert: Stored): Alert => ({
  ...alert,
  severity: alert.severity as Alert['severity'],
  message: alert.message as Alert['message'],
  raisedAt: alert.raisedAt.toISOString(),
  clearedAt: alert.clearedAt?.toISOString() ?? null,
  acknowledgedAt: alert.acknowledgedAt?.toISOString() ?? null,
});

const Incident = named(
  'AlertIncident',
  z.object({
    id: z.string(),
    clusterId: z.string().nullable(),
    severity: z.enum(severities),
    title: Text,
    effect: z
      .object({ kind: z.enum(effectKinds), headline: Text })
      .nullable()
      .describe(
        'Its effect on clients now or, once it has closed, at its worst. Null if it does not concern the service.',
      ),
    affectedMs: z
      .object({ reads: z.number(), writes: z.number(), unknown: z.number() })
      .describe('For how long Deck has seen reads and writes fail, and for how long it could not tell.'),
    timeline: z.array(z.object({ at: Time, text: Text })),
    silenced: z.boolean().optional().describe('Silences cover all of its open alerts.'),
    alertIds: z.array(z.string()),
    openedAt: Time,
    closedAt: Time.nullable(),
    acknowledgedAt: Time.nullable(),
    acknowledgedBy: z.string().nullable(),
  }),
);
type Incident = z.infer<typeof Incident>;

const published = (view: IncidentView): Incident => ({
  ...view,
  clusterId: view.cluster?.id ?? null,
  effect: view.effect ?? null,
  alertIds: view.alerts.map(({ id }) => id),
  closedAt: view.closedAt ?? null,
  acknowledgedAt: view.acknowledgedAt ?? null,
  acknowledgedBy: view.acknowledgedBy ?? null,
});

function clusterOf(row: { clusterId: string | null } | null): string | null {
  if (!row) throw notVisible();
  return row.clusterId;
}

const read = { method: 'GET', tag: 'Alerts', role: 'viewer', on: 'any' } as const;
const acknowledge = {
  method: 'POST',
  tag: 'Alerts',
  role: 'operator',
  exempt: 'deck-only',
  audit: 'alert.acknowledge',
} as const;

export const alerts = {
  listAlerts: request({
    ...read,
    path: '/alerts',
    summary: 'List alerts, newest first',
    input: Paging.extend({
      clusterId: z.string().max(100).optional(),
      open: Flag.optional().describe(
        'Set to true to list only open alerts, or to false to list only alerts that have cleared.',
      ),
      severity: z.enum(severities).optional(),
    }),
    output: pageOf(Alert),
    async run(query, actor) {
      const { clusterId, open, severity, limit } = query;
      const rows = await db().alert.findMany({
        where: {
          clusterId: wantedClusters(actor.access, clusterId),
          severity,
          ...(open && { clearedAt: open === 'true' ? null : { not: null } }),
          ...olderThanCursor(query, 'raisedAt'),
        },
        orderBy: [{ raisedAt: 'desc' }, { id: 'desc' }],
        take: limit + 1,
      });
      return toPage(rows.map(alertView), query, ({ raisedAt, id }) => [raisedAt, id]);
    },
  }),
  acknowledgeAlert: request({
    ...acknowledge,
    path: '/alerts/{alertId}/acknowledge',
    summary: 'Acknowledge an open alert',
    on: async ({ alertId: id }) => clusterOf(await db().alert.findUnique({ where: { id } })),
    output: Alert,
    async run({ alertId: id }, actor) {
      await acknowledgeAlert(id, actor);
      return alertView(await db().alert.findUniqueOrThrow({ where: { id } }));
    },
  }),
  listIncidents: request({
    ...read,
    path: '/incidents',
    summary: 'List incidents, newest first',
    input: Paging.extend({
      clusterId: z.string().max(100).optional(),
      open: Flag.optional().describe('Set to true to list only open incidents, or to false for closed ones.'),
    }),
    output: pageOf(Incident),
    async run(query, actor) {
      const where = {
        clusterId: wantedClusters(actor.access, query.clusterId),
        ...(query.open && { closedAt: query.open === 'true' ? null : { not: null } }),
        ...olderThanCursor(query, 'openedAt'),
      };
      const rows = await findIncidents(where, query.limit + 1);
      return toPage(rows.map(published), query, ({ openedAt, id }) => [openedAt, id]);
    },
  }),
  acknowledgeIncident: request({
    ...acknowledge,
    path: '/incidents/{incidentId}/acknowledge',
    summary: 'Acknowledge an open incident with all of its alerts',
    on: async ({ incidentId: id }) => clusterOf(await db().alertIncident.findUnique({ where: { id } })),
    output: Incident,
    async run({ incidentId: id }, actor) {
      await acknowledgeIncident(id, actor);
      return published(byId(await findIncidents({ id }, 1), id));
    },
  }),
  listOpenIncidents: request({
    method: 'GET',
    role: 'viewer',
    on: 'any',
    run: (_, { access }) => openIncidents(visibleClusters(access)),
  }),
  /** Why a cluster's nodes are down. */
  listOutages: request({
    method: 'GET',
    role: 'viewer',
    subjects: ['runs'],
    input: OfCluster,
    run: async ({ clusterId }) => ({ outages: await outagesOf(clusterId) }),
  }),
};
