import 'server-only';
import { z } from 'zod';
import { type Access, notVisible, visibleClusters } from '@/lib/core/access/access';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { type AlertKind, alertKinds } from '../checks/list';
import { checkLimit } from './rules';
import { savedThreshold } from './saved';

export const ThresholdInput = z.object({
  clusterId: z.string().max(60),
  kind: z.enum(alertKinds),
  /** Null returns the cluster to the rule's limit. */
  threshold: z.number().nullable(),
});
type ThresholdInput = z.infer<typeof ThresholdInput>;

export interface ThresholdRow {
  cluster: { id: string; name: string };
  kind: AlertKind;
  threshold: number;
}

export async function listThresholds(access: Access): Promise<ThresholdRow[]> {
  const rows = await db().clusterThreshold.findMany({
    where: { clusterId: visibleClusters(access) },
    select: { kind: true, threshold: true, cluster: { select: { id: true, name: true } } },
    orderBy: [{ cluster: { name: 'asc' } }, { kind: 'asc' }],
  });
  return rows as ThresholdRow[];
}

/** Sets or removes a cluster's own limit for a rule. Throws ALERT-LIMIT and NOT-FOUND. */
export async function saveThreshold(
  { clusterId, kind, threshold }: ThresholdInput,
  actor: Actor,
): Promise<void> {
  if (threshold !== null) checkLimit({ kind, threshold });
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUnique({ where: { id: clusterId }, select: { name: true } });
    if (!cluster) throw notVisible();
    const before = savedThreshold(await tx.clusterThreshold.findFirst({ where: { clusterId, kind } }));
    await tx.clusterThreshold.deleteMany({ where: { clusterId, kind } });
    if (threshold !== null) await tx.clusterThreshold.create({ data: { clusterId, kind, threshold } });
    await writeAudit(tx, actor, {
      ...about('cluster', clusterId, cluster.name),
      action: 'alert-rule.cluster-limit',
      details: { rule: kind },
      change: { before, after: { threshold } },
    });
  });
}
