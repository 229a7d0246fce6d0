import 'server-only';
import { NO_ROLE } from '@/lib/core/access/access';
import { db, type Tx } from '@/lib/platform/db/client';

/**
 * Returns whether anyone sees this cluster without seeing all clusters. Findings and errors are stored and shared
 * between readers, so those of such a cluster never name another cluster.
 */
export async function hasLimitedReaders(
  clusterId: string,
  on: Pick<Tx, 'cluster' | 'apiToken'> = db(),
): Promise<boolean> {
  const grants = { some: { user: { role: NO_ROLE } } };
  if ((await on.cluster.count({ where: { id: clusterId, grants } })) > 0) return true;
  const tokens = await on.apiToken.findMany({
    where: { revokedAt: null, expiresAt: { gt: new Date() } },
    select: { clusterIds: true },
    orderBy: { id: 'asc' },
  });
  return tokens.some(({ clusterIds }) => Array.isArray(clusterIds) && clusterIds.includes(clusterId));
}
