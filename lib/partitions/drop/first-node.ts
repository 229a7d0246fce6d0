import 'server-only';
import type { Storage } from '@/lib/operations/replicas/health/snapshot';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { onRestoreNode } from '@/lib/table-backups/restore/source';

/** Runs `work` on the first data node. All of them must be running. */
export function onFirstNode<T>(storage: Storage, work: (session: DdbSession) => Promise<T>): Promise<T> {
  const [node] = storage.dataNodes;
  if (!node) throw new Error('a cluster without data nodes has no databases');
  return onRestoreNode(storage.clusterId, node, work);
}
