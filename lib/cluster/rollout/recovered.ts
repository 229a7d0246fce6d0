// Replica checks pause during a run, so the cluster's state takes this evidence from the run's own waits.
import { singleton } from '@/lib/core/singleton';

const times = (): Map<string, number> => singleton('replicas-recovered', () => new Map<string, number>());

export const noteRecovered = (clusterId: string): void => void times().set(clusterId, Date.now());

/** Returns when (ms) a run last saw every data node online and every chunk complete. */
export const recoveredAt = (clusterId: string): number | undefined => times().get(clusterId);
