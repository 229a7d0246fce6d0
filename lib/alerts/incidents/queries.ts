import 'server-only';
import { type Access, fullAccess, visibleClusters, wantedClusters } from '@/lib/core/access/access';
import { groupBy } from '@/lib/core/group-by';
import { namedCluster } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import type { AlertCounts } from '@/lib/monitoring/status/hub';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { type AlertKind, checks } from '../checks/list';
import { presented } from '../checks/present';
import { unsilenced } from '../rules/silences';
import { type Severity, severities } from '../severity';
import { gravity } from './course';
import { explainer } from './explain';
import { courseOf, leadFirst, rankOf, severityOf } from './stored';
import { timelineOf } from './timeline';
import type { AlertRow, HistoryFilter, IncidentView, OpenIncidents } from './view';

/** Returns the numbers of open alerts and incidents, and the incidents' worst severities. */
export const openAlertCounts = sharedValue('open-alert-counts', async (): Promise<AlertCounts> => {
  const alerts = await db().alert.findMany({ where: { clearedAt: null }, include: { incident: true } });
  const counts: Required<AlertCounts> = { open: alerts.length, byCluster: {}, incidents: {}, worst: {} };
  for (const [key, own] of groupBy(alerts, ({ clusterId }) => clusterId ?? '')) {
    if (key) counts.byCluster[key] = own.length;
    const current = own.filter(({ incident }) => !incident?.closedAt);
    const found = current.map((each) =>
      severityOf([each], each.incident ? courseOf(each.incident) : undefined),
    );
    const worst = severities.find((each) => found.includes(each));
    if (!worst) continue;
    counts.incidents[key] = new Set(current.map(({ incidentId }) => incidentId)).size;
    counts.worst[key] = worst;
  }
  return counts;
});

const include = {
  cluster: { select: { id: true, name: true, environment: true } },
} satisfies Prisma.AlertInclude;
type Stored = Prisma.AlertGetPayload<{ include: typeof include }>;

async function rowsOf(alerts: Stored[]): Promise<AlertRow[]> {
  if (alerts.length === 0) return [];
  const subjects = [...new Set(alerts.map(({ subject }) => subject))].filter(Boolean);
  const hosts = await db().host.findMany({
    where: { OR: [{ address: { in: subjects } }, { nodeAddress: { in: subjects } }] },
    select: { id: true, address: true, nodeAddress: true },
  });
  const hostIds = new Map(hosts.map(forNodes).map(({ id, address }) => [address, id]));
  return alerts.map((alert): AlertRow => {
    const { id, cluster, subject, seen, clearedAt, acknowledgedAt, acknowledgedBy } = alert;
    const hostId = hostIds.get(subject);
    const row = {
      id,
      cluster: cluster && namedCluster(cluster),
      subject,
      seen,
      rule: alert.rule as AlertKind,
      severity: alert.severity as Severity,
      message: alert.message as unknown as Text,
      raisedAt: alert.raisedAt.toISOString(),
      ...(hostId ? { hostId } : {}),
      ...(alert.withheld && { withheld: true }),
      ...(clearedAt ? { clearedAt: clearedAt.toISOString() } : {}),
      ...(acknowledgedAt ? { acknowledgedAt: acknowledgedAt.toISOString() } : {}),
      ...(acknowledgedBy ? { acknowledgedBy } : {}),
    };
    return { ...row, ...presented(row) };
  });
}

const maxOpen = 500;

/** Returns incidents, newest first. */
export async function findIncidents(
  where: Prisma.AlertIncidentWhereInput,
  take: number,
  after?: string,
): Promise<IncidentView[]> {
  const found = await db().alertIncident.findMany({
    where,
    include: { ...include, alerts: true },
    orderBy: [{ openedAt: 'desc' }, { id: 'desc' }],
    take,
    ...(after ? { cursor: { id: after } } : {}),
  });
  const all = await rowsOf(
    found.flatMap(({ alerts, cluster }) => alerts.map((each) => ({ ...each, cluster }))),
  );
  const open = all.filter(({ clearedAt }) => !clearedAt);
  const scopes = open.map((row) => ({ ...row, clusterId: row.cluster?.id ?? null }));
  const audible = new Set((await unsilenced(db(), scopes, new Date())).map(({ id }) => id));
  const rows = new Map(
    all.map((row) => [row.id, row.clearedAt || audible.has(row.id) ? row : { ...row, silenced: true }]),
  );
  const explain = await explainer(open);
  return found.flatMap((incident) => {
    const { id, closedAt } = incident;
    const alerts = leadFirst(incident.alerts).flatMap((each) => rows.get(each.id) ?? []);
    const [lead] = alerts;
    if (!lead) return [];
    const course = courseOf(incident);
    const effect = closedAt ? course?.worst : course?.now.effect;
    const cause = closedAt ? course?.title : course?.now.cause?.title;
    const { advice, remedy = checks[lead.rule].remedy } = explain(lead);
    return {
      id,
      cluster: lead.cluster,
      effect,
      alerts,
      severity: severityOf(
        incident.alerts.filter(({ clearedAt }) => closedAt || !clearedAt),
        course,
        effect,
      ),
      title: cause ?? lead.message,
      remedy: closedAt ? undefined : (cause && advice) || remedy,
      openedAt: incident.openedAt.toISOString(),
      closedAt: closedAt?.toISOString(),
      acknowledgedAt: incident.acknowledgedAt?.toISOString(),
      acknowledgedBy: incident.acknowledgedBy ?? undefined,
      silenced: alerts.some(({ silenced }) => silenced) && !alerts.some((each) => audible.has(each.id)),
      affectedMs: course?.affectedMs ?? { reads: 0, writes: 0, unknown: 0 },
      timeline: timelineOf(incident),
    };
  });
}

/** Returns the open incidents of all clusters or of some, worst first, then newest first. */
export async function openIncidents(clusterId?: string | { in: string[] }): Promise<OpenIncidents> {
  const found =
    (await openAlertCounts()).open > 0 ? await findIncidents({ clusterId, closedAt: null }, maxOpen) : [];
  const harm = ({ effect }: IncidentView): number => (effect ? gravity(effect) : 0);
  return { incidents: found.sort((a, b) => rankOf(a) - rankOf(b) || harm(b) - harm(a)), now: Date.now() };
}

const pageSize = 25;

/** Returns one page of the incidents that have a matching alert, newest first. Pass `next` as `after` to get the next page. */
export async function incidentHistory(
  { cluster, rule, severity, after }: HistoryFilter,
  access: Access = fullAccess,
): Promise<{ rows: IncidentView[]; next?: string }> {
  const where = {
    clusterId: wantedClusters(access, cluster),
    alerts: { some: { rule, severity } },
    id: { not: after },
  };
  const found = await findIncidents(where, pageSize + 1, after);
  const rows = found.slice(0, pageSize);
  const last = rows.at(-1);
  return { rows, ...(found.length > pageSize && last ? { next: last.id } : {}) };
}

/** Returns the clusters that have or had alerts, for the filter's list. */
export async function alertedClusters(access: Access = fullAccess): Promise<{ id: string; name: string }[]> {
  return db().cluster.findMany({
    where: { id: visibleClusters(access), alerts: { some: {} } },
    select: { id: true, name: true },
    orderBy: { name: 'asc' },
  });
}
