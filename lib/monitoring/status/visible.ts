import { type Access, can } from '@/lib/core/access/access';
import type { AlertCounts } from './hub';

/** Returns the alert counts of the clusters that a user sees. */
export function visibleCounts(counts: AlertCounts, access: Access): AlertCounts {
  if (access.deck) return counts;
  const visible = <T>(all: Record<string, T>): Record<string, T> =>
    Object.fromEntries(Object.entries(all).filter(([id]) => id && can(access, 'viewer', id)));
  const byCluster = visible(counts.byCluster);
  const open = Object.values(byCluster).reduce((sum, count) => sum + count, 0);
  const { worst, incidents } = counts;
  return {
    open,
    byCluster,
    ...(worst && { worst: visible(worst) }),
    ...(incidents && { incidents: visible(incidents) }),
  };
}
