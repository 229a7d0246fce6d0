import 'server-only';
import type { z } from 'zod';
import { type Environment, environmentOf } from '@/lib/core/names/cluster-environment';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { ClusterEnvironment, OfCluster } from './schemas';

export const EnvironmentInput = OfCluster.extend({
  environment: ClusterEnvironment.nullable().describe('Null means not set.'),
});

/** Throws NOT-FOUND. */
export async function readEnvironment(
  id: string,
  tx: Pick<Tx, 'cluster'> = db(),
): Promise<Environment | undefined> {
  const row = await tx.cluster.findUniqueOrThrow({ where: { id }, select: { environment: true } });
  return environmentOf(row.environment);
}

/** No plan depends on the environment, so the revision stays, and it may change during a run. */
export async function setEnvironment(
  { clusterId, environment }: z.infer<typeof EnvironmentInput>,
  actor: Actor,
): Promise<void> {
  await db().$transaction(async (tx) => {
    const before = (await readEnvironment(clusterId, tx)) ?? null;
    if (before === environment) return;
    const { name } = await tx.cluster.update({ where: { id: clusterId }, data: { environment } });
    await writeAudit(tx, actor, {
      action: 'cluster.environment',
      ...about('cluster', clusterId, name),
      change: { before: { environment: before }, after: { environment } },
    });
  });
}
