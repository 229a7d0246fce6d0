// What clients experience: the service of this moment, and the failures that keep returning.
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { Availability, Effect } from './answers';
import { missingReplicas } from './faults';
import { fails, headlineOf, serviceOf } from './service';
import { instabilitiesOf, repeats, unstableNodes } from './stability';
import type { ClusterState } from './types';

export type { Effect };

/** Worst first. */
export const effectKinds = [
  'outage',
  'intermittent',
  'unknown',
  'redundancy-lost',
  'none',
] as const satisfies Effect['kind'][];

function lacksRedundancy(state: ClusterState): boolean {
  const out = state.nodes.filter(({ inContact, cannotStore }) => inContact === 'no' || cannotStore);
  const isEssential = [...out, ...unstableNodes(state)].some(
    (node) => holdsData(node) || holdsMetadata(node),
  );
  return isEssential || missingReplicas(state).some > 0;
}

/** Says what clients experience, whether or not it is planned. */
export function effectOf(state: ClusterState): Effect {
  const service = serviceOf(state);
  const unstable = instabilitiesOf(state);
  const judge = (what: 'reads' | 'writes'): Availability | 'intermittent' => {
    const streak = state.memory?.[what];
    // Outages that were over before an instability began are not its effect.
    const isEffect = repeats(streak, 2) && unstable.some(({ since = 0 }) => since <= streak.failedAt);
    return isEffect ? 'intermittent' : service[what];
  };
  const reads = judge('reads');
  const writes = judge('writes');
  const effect = (kind: Effect['kind']): Effect => ({
    kind,
    reads: reads === 'intermittent' ? 'partial' : reads,
    writes: writes === 'intermittent' ? 'partial' : writes,
    headline: headlineOf({ reads, writes }),
  });
  if (fails(reads) || fails(writes)) return effect('outage');
  for (const kind of ['intermittent', 'unknown'] as const)
    if (reads === kind || writes === kind) return effect(kind);
  return effect(lacksRedundancy(state) ? 'redundancy-lost' : 'none');
}
