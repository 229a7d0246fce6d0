// A host's maintenance in each of its clusters.
import 'server-only';
import { hostsInMaintenance } from '@/lib/cluster/records/maintenance';
import { type Access, can, notVisible } from '@/lib/core/access/access';
import { visibleHosts } from '@/lib/inventory/hosts/visible';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { storedPlan } from '@/lib/runs/stored-plan';
import { activeStatuses } from '@/lib/runs/transitions';
import { recordMaintenance } from './record';
import { clustersOn, operatesAll } from './role';
import type { Direction } from './scope';

export interface ClusterOnHost {
  clusterId: string;
  name: string;
  phase: 'in-service' | 'entering' | 'down' | 'leaving';
  until?: string | undefined;
  overdue: boolean;
  reason?: string | undefined;
  /** The active run or open request with which the host enters or leaves. */
  underway?: { direction: Direction; runId?: string | undefined; requestId?: string | undefined } | undefined;
}

export interface HostMaintenance {
  name: string;
  /** That of its nodes. */
  address: string;
  /** Only those that the user may see. */
  clusters: ClusterOnHost[];
  /** The user is an operator of every cluster on the host. */
  mayChange: boolean;
}

/** `names` are the ways in which a request may name the host. */
async function underwayOn(
  clusterId: string,
  hostId: string,
  names: string[],
): Promise<ClusterOnHost['underway']> {
  for (const direction of ['enter', 'leave'] as const) {
    const kind = `maintenance-${direction}`;
    const run = await db().run.findFirst({ where: { clusterId, kind, status: { in: activeStatuses } } });
    if (run && stepsOf(storedPlan(run), recordMaintenance).some(({ args }) => args.hostId === hostId))
      return { direction, runId: run.id };
    const requests = await db().changeRequest.findMany({
      where: { clusterId, operation: kind, state: { in: ['pending', 'scheduled'] } },
      select: { id: true, reviewed: true },
      orderBy: { createdAt: 'asc' },
    });
    const request = requests.find(({ reviewed }) =>
      (reviewed as { parameters?: [string, string][] }).parameters?.some(
        ([field, value]) => field === 'host' && names.includes(value),
      ),
    );
    if (request) return { direction, requestId: request.id };
  }
  return undefined;
}

/** Contacts no host. Throws NOT-FOUND for a host that the user may not see. */
export async function hostMaintenance(hostId: string, access: Access): Promise<HostMaintenance> {
  const host = await db().host.findFirst({
    where: { id: hostId, ...visibleHosts(access) },
    select: { name: true, address: true, nodeAddress: true },
  });
  if (!host) throw notVisible();
  const all = await clustersOn(hostId);
  const clusters: ClusterOnHost[] = [];
  for (const { id, name } of all.filter((each) => can(access, 'viewer', each.id))) {
    const underway = await underwayOn(id, hostId, [
      hostId,
      host.name,
      host.address,
      host.nodeAddress ?? host.address,
    ]);
    const own = (await hostsInMaintenance(id)).find((each) => each.hostId === hostId);
    clusters.push({
      clusterId: id,
      name,
      phase: !own || own.phase === 'over' ? 'in-service' : own.phase,
      until: own && new Date(own.until).toISOString(),
      overdue: own !== undefined && own.until < Date.now(),
      reason: own?.reason,
      underway,
    });
  }
  return {
    name: host.name,
    address: host.nodeAddress ?? host.address,
    clusters,
    mayChange: operatesAll(access, all),
  };
}
