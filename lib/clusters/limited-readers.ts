import 'server-only';
import { NO_ROLE } from '@/lib/access';
import { db, type Tx } from '@/lib/db/client';

/**
 * Returns whether anyone sees this cluster without seeing all clusters. Findings and errors are stored and shared
 * between readers, so those of such a cluster never name another cluster.
 */
export async function hasLimitedReaders(clusterId: string, on: Pick<Tx, 'cluster'> = db()): Promise<boolean> {
  return (
    (await on.cluster.count({ where: { id: clusterId, grants: { some: { user: { role: NO_ROLE } } } } })) > 0
  );
}
