import 'server-only';
import { findingOf, isAppError } from '@/lib/core/errors';
import type { Finding } from '@/lib/core/finding';
import { guardCreate } from '@/lib/runs/guards';

/** Returns why a cluster's nodes may not be started now, such as an interrupted move or upgrade; null if they may. */
export async function startBlocker(clusterId: string): Promise<Finding | null> {
  try {
    await guardCreate(clusterId, 'start');
    return null;
  } catch (error) {
    if (!isAppError(error)) throw error;
    return findingOf(error);
  }
}
