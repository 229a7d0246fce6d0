import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { singleton } from '@/lib/core/singleton';

/**
 * Runs one cluster's host checks one at a time. They listen on the planned ports, which another check would report as
 * taken.
 */
export const withPlannedPorts = singleton('planned-ports', keyedMutex);

/** Waits for the host checks that have been requested so far. */
export const plannedPortsReleased = (clusterId: string): Promise<void> =>
  withPlannedPorts(clusterId, async () => {});
