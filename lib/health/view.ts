import 'server-only';
import type { Access } from '@/lib/core/access/access';
import { sightingsOf } from '@/lib/monitoring/probes/sightings';
import { checkDue, checkNow, isChecking } from './check-now';
import { healthOf } from './health';
import { measuredMemory } from './host-memory';
import type { HealthView } from './types';

/** Returns the health now, and starts the checks that are due, or all of them. Throws NOT-FOUND. */
export async function healthView(
  clusterId: string,
  access: Access,
  check: 'due' | 'all' = 'due',
): Promise<HealthView> {
  // Checks that end during the read may be missing from it.
  const wasChecking = isChecking(clusterId);
  const health = await healthOf(clusterId, Date.now(), access);
  void (check === 'all' ? checkNow(clusterId) : checkDue(clusterId));
  const memory = measuredMemory(sightingsOf(clusterId), Date.now());
  return { ...health, memory, checking: wasChecking || isChecking(clusterId) };
}
