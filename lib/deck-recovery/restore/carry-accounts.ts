import { type Merge, update } from './merge';
import { byId } from './tables';

/**
 * Keeps the record of disabled DolphinDB accounts, because a restore of Deck does not change them. From a database that
 * may be stale, only the audit entries are kept, which is enough to keep their access withdrawn.
 */
export async function carryDisabledAccounts(merge: Merge): Promise<void> {
  if (!merge.isLater) return;
  const later = byId(merge.replaced.Cluster);
  for (const cluster of merge.restored.Cluster ?? []) {
    const disabledAccounts = later.get(cluster.id)?.disabledAccounts;
    // An unneeded write would migrate a backup that lacks the column.
    if (disabledAccounts && disabledAccounts !== (cluster.disabledAccounts ?? '[]'))
      await update(merge, 'Cluster', cluster, { disabledAccounts });
  }
}
