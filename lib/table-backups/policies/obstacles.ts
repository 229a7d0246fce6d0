import 'server-only';
import { z } from 'zod';
import type { Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';
import { statusOf } from '@/lib/monitoring/status/status';
import { db } from '@/lib/platform/db/client';
import { memoryInput } from '@/lib/platform/db/shared-value';
import type { Point, Policy } from '@/lib/table-backups/restore-points/store';

const Nodes = z.object({ nodes: z.array(z.object({ alias: z.string(), role: z.string() })) });

const isDown = (health: string | undefined): boolean =>
  health !== undefined && !['running', 'starting', 'unknown'].includes(health);

/** Returns why enabled policies cannot take a backup or be restored from now, by policy id. `points` are newest first. */
export async function obstaclesOf(
  clusterId: string,
  policies: Policy[],
  points: Point[],
  healthOf = (name: string): string | undefined =>
    memoryInput(() => statusOf(clusterId)?.nodes.find(({ alias }) => alias === name)?.health),
): Promise<Map<string, Text>> {
  const cluster = await db().cluster.findUnique({ where: { id: clusterId }, select: { spec: true } });
  const nodes = Nodes.safeParse(cluster?.spec).data?.nodes;
  const obstacles = new Map<string, Text>();
  for (const { id, nodeAlias } of policies.filter(({ enabled }) => enabled)) {
    const holder = points.find(({ policyId }) => policyId === id)?.nodeAlias ?? nodeAlias;
    if (nodes && !nodes.some((node) => node.alias === nodeAlias && holdsData(node)))
      obstacles.set(id, {
        en: `${nodeAlias} is no longer a data node of this cluster. Edit the policy and choose another node.`,
        zh: `${nodeAlias} 已不是本集群的数据节点，请编辑策略并选择其他节点。`,
      });
    else if (isDown(healthOf(nodeAlias)))
      obstacles.set(id, {
        en: `${nodeAlias} is out of service. The policy cannot run until it is back, or until you choose another node.`,
        zh: `${nodeAlias} 当前不可用。该节点恢复或改选其他节点之前，策略无法执行。`,
      });
    else if (isDown(healthOf(holder)))
      obstacles.set(id, {
        en: `The newest restore point is on the host of ${holder}, which is out of service.`,
        zh: `最新的恢复点位于 ${holder} 所在的主机，而该节点当前不可用。`,
      });
  }
  return obstacles;
}
