import 'server-only';
import { z } from 'zod';
import { acknowledgeAlert } from '@/lib/alerts/incidents/acknowledge';
import { severities } from '@/lib/alerts/severity';
import { notVisible, requireOn, wantedClusters } from '@/lib/core/access';
import { db } from '@/lib/platform/db/client';
import type { Alert as Stored } from '@/lib/platform/db/generated/client';
import { olderThanCursor, Paging, pageOf, toPage } from '../paging';
import { type ApiRoute, route } from '../route';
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

export const alertRoutes: ApiRoute[] = [
  route({
    id: 'listAlerts',
    method: 'GET',
    path: '/alerts',
    tag: 'Alerts',
    summary: 'List alerts, newest first',
    role: 'viewer',
    on: 'any',
    query: Paging.extend({
      clusterId: z.string().max(100).optional(),
      open: Flag.optional().describe(
        'Set to true to list only open alerts, or to false to list only alerts that have cleared.',
      ),
      severity: z.enum(severities).optional(),
    }),
    response: pageOf(Alert),
    async handle({ query, actor }) {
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
  route({
    id: 'acknowledgeAlert',
    method: 'POST',
    exempt: 'deck-only',
    path: '/alerts/{alertId}/acknowledge',
    tag: 'Alerts',
    summary: 'Acknowledge an open alert',
    role: 'operator',
    on: 'any',
    response: Alert,
    async handle({ params: { alertId: id }, actor }) {
      const alert = await db().alert.findUnique({ where: { id }, select: { clusterId: true } });
      if (!alert) throw notVisible();
      await acknowledgeAlert(id, { ...actor, role: requireOn(actor.access, 'operator', alert.clusterId) });
      return alertView(await db().alert.findUniqueOrThrow({ where: { id } }));
    },
  }),
];
