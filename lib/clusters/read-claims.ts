import 'server-only';
import { z } from 'zod';
import { db, type Tx } from '@/lib/db/client';
import { claimsOf, type KnownCluster } from '@/lib/hosts/claims';
import { forNodes } from '@/lib/hosts/node-address';
import type { Plan } from '@/lib/runs/plan';
import { activeStatuses } from '@/lib/runs/transitions';
import { type Claims, withoutAliases } from '@/lib/topology/claims';
import { NodeSpec } from '@/lib/topology/spec';
import { hasLimitedReaders } from './limited-readers';

/** The arguments read from the step that records a node change. */
const Joining = z.object({ wish: z.object({ add: z.array(NodeSpec.omit({ settings: true })) }) });

/** Returns the nodes that a change of nodes adds; none of another plan. */
export function joiningNodes({ stages }: Pick<Plan, 'stages'>): KnownCluster['joining'] {
  return stages.flatMap(({ steps }) =>
    steps.flatMap(({ action, args }) =>
      action === 'record-setup' ? (Joining.safeParse(args).data?.wish.add ?? []) : [],
    ),
  );
}

/** Returns what others have on the hosts of the inventory, as this cluster has to see it; without an id, as a new one. */
export async function readClaims(
  clusterId?: string,
  on: Pick<Tx, 'cluster' | 'host' | 'apiToken'> = db(),
): Promise<Claims> {
  const clusters = await on.cluster.findMany({
    select: {
      id: true,
      name: true,
      createdAt: true,
      deployedAt: true,
      spec: true,
      installations: {
        select: { dir: true, places: true, host: { select: { address: true, nodeAddress: true } } },
      },
      _count: { select: { runs: { where: { kind: 'deploy' } } } },
      runs: { where: { kind: 'setup', status: { in: activeStatuses } }, select: { plan: true } },
    },
  });
  const hosts = await on.host.findMany({
    select: { address: true, nodeAddress: true, hostKey: true, facts: true },
  });
  const unnamed = clusterId !== undefined && (await hasLimitedReaders(clusterId, on));
  const known = clusters.map(({ _count, runs, deployedAt, installations, ...cluster }) => ({
    ...cluster,
    ...(unnamed && { name: '' }),
    directories: installations.flatMap(({ dir, places, host }) =>
      [dir, ...Object.values(places ?? {})]
        .filter((each) => typeof each === 'string')
        .map((each) => ({ host: forNodes(host).address, dir: each })),
    ),
    begun: deployedAt !== null || _count.runs > 0,
    joining: runs.flatMap(({ plan }) => joiningNodes(plan as unknown as Plan)),
  }));
  const claims = claimsOf(clusterId, known, hosts.map(forNodes));
  return unnamed ? withoutAliases(claims) : claims;
}
