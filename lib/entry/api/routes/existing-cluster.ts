import 'server-only';
import { noSuchCluster } from '@/lib/cluster/records/resolve-cluster';
import { db } from '@/lib/platform/db/client';

/** Returns the id, or throws NOT-FOUND. A wrong id must not look like a cluster with empty lists. */
export async function existingCluster({ clusterId }: { clusterId: string }): Promise<string> {
  if ((await db().cluster.count({ where: { id: clusterId } })) === 0) throw noSuchCluster();
  return clusterId;
}
