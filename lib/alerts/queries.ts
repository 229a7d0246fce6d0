import 'server-only';
import { type Access, fullAccess, visibleClusters, wantedClusters } from '@/lib/core/access';
import type { Text } from '@/lib/core/text';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import type { AlertCounts } from '@/lib/monitoring/status/hub';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { explainer } from './explain';
import { type AlertKind, type Severity, severities } from './types';
import type { AlertRow, HistoryFilter, OpenAlerts } from './view';

/** Returns the number of open alerts, in total and by cluster, and their worst severities. */
export const openAlertCounts = sharedValue('open-alert-counts', async (): Promise<AlertCounts> => {
  const groups = await db().alert.groupBy({
    by: ['clusterId', 'severity'],
    where: { clearedAt: null },
    _count: { _all: true },
  });
  const open = groups.reduce((sum, group) => sum + group._count._all, 0);
  const byCluster: Record<string, number> = {};
  const worst: Record<string, Severity> = {};
  for (const { clusterId, severity, _count } of groups) {
    if (clusterId) byCluster[clusterId] = (byCluster[clusterId] ?? 0) + _count._all;
    const key = clusterId ?? '';
    worst[key] = severities.find((each) => each === severity || each === worst[key]) ?? 'warning';
  }
  return { open, byCluster, worst };
});

const include = { cluster: { select: { id: true, name: true } } } satisfies Prisma.AlertInclude;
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
    return {
      id,
      cluster,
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
  });
}

const maxOpen = 500;

async function openRows(clusterId?: string | { in: string[] }): Promise<AlertRow[]> {
  const found = await db().alert.findMany({
    where: { clearedAt: null, ...(clusterId !== undefined && { clusterId }) },
    include,
    orderBy: [{ raisedAt: 'desc' }, { id: 'desc' }],
    take: maxOpen,
  });
  return rowsOf(found);
}

const allOpen = sharedValue('open-alerts', () => openRows());
const openOf = sharedValue('cluster-open-alerts', (clusterId: string) => openRows(clusterId));

/** Returns the open alerts of all clusters or of one, most severe first, then newest first. */
export async function openAlerts(clusterId?: string | { in: string[] }): Promise<OpenAlerts> {
  const rows = await (typeof clusterId === 'string'
    ? openOf(clusterId)
    : clusterId
      ? openRows(clusterId)
      : allOpen());
  const explain = await explainer(rows);
  const alerts = rows.map((row) => ({ ...row, ...explain(row) }));
  const rank = ({ severity }: AlertRow) => severities.indexOf(severity);
  return { alerts: alerts.sort((a, b) => rank(a) - rank(b)), now: Date.now() };
}

const pageSize = 50;

/** Returns one page of cleared and open alerts, newest first. Pass `next` as `after` to get the next page. */
export async function alertHistory(
  filter: HistoryFilter,
  access: Access = fullAccess,
): Promise<{ rows: AlertRow[]; next?: string }> {
  const { cluster, rule, severity, after } = filter;
  const found = await db().alert.findMany({
    where: { clusterId: wantedClusters(access, cluster), rule, severity, id: { not: after } },
    include,
    orderBy: [{ raisedAt: 'desc' }, { id: 'desc' }],
    take: pageSize + 1,
    ...(after ? { cursor: { id: after } } : {}),
  });
  const rows = await rowsOf(found.slice(0, pageSize));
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
