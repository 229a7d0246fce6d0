import { type Access, can } from '@/lib/core/access';
import type { AlertCounts } from './hub';

/** Returns the alert counts of the clusters that a user sees. */
export function visibleCounts(counts: AlertCounts, access: Access): AlertCounts {
  if (access.deck) return counts;
  const entries = Object.entries(counts.byCluster).filter(([id]) => can(access, 'viewer', id));
  return { open: entries.reduce((sum, [, open]) => sum + open, 0), byCluster: Object.fromEntries(entries) };
}
