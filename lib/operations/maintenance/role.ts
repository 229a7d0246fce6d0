// A maintenance concerns a whole host, so one cluster's operator cannot begin or end it alone.
import 'server-only';
import { hostsInMaintenance, keepsDown } from '@/lib/cluster/records/maintenance';
import { type Access, can } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { recordMaintenance } from './record';
import { startedOn } from './rule';

export const clustersOn = (hostId: string): Promise<{ id: string; name: string }[]> =>
  db().cluster.findMany({
    where: { deployedAt: { not: null }, installations: { some: { hostId } } },
    select: { id: true, name: true },
    orderBy: { name: 'asc' },
  });

export const operatesAll = (access: Access, clusters: { id: string }[]): boolean =>
  clusters.every(({ id }) => can(access, 'operator', id));

export const needsEveryCluster = (): AppError =>
  new AppError('AUTH-FORBIDDEN', {
    en: 'To begin or end a host’s maintenance, you need the operator role on every cluster that has nodes on it.',
    zh: '要让主机进入或退出维护，您需要拥有该主机上所有集群的操作员角色。',
  });

/** Throws AUTH-FORBIDDEN if the plan changes the maintenance of a host that also serves other people's clusters. */
export async function requireMaintenanceRole(access: Access, clusterId: string, plan: Plan): Promise<void> {
  if (can(access, 'operator')) return;
  const recorded = stepsOf(plan, recordMaintenance).map(({ args }) => args);
  const returning = (await hostsInMaintenance(clusterId)).filter(
    (host) => keepsDown(host) && startedOn(plan, host.hostId).length > 0,
  );
  for (const { hostId } of [...recorded, ...returning])
    if (!operatesAll(access, await clustersOn(hostId))) throw needsEveryCluster();
}
