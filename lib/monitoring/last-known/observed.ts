import 'server-only';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { currentProblems } from '@/lib/cluster/records/connection-problems';
import { recoveredAt } from '@/lib/cluster/rollout/recovered';
import { probeResults } from '@/lib/monitoring/probes/results';
import { sightingsOf } from '@/lib/monitoring/probes/sightings';
import { statusOf } from '@/lib/monitoring/status/status';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { sharedValue } from '@/lib/platform/db/shared-value';
import type { ClusterState } from '@/lib/state/types';
import { withObservations } from './build';
import { keptMemory, saveMemory } from './memory';
import { expectations, stopTimes } from './planned-stops';
import { readStored } from './stored';

const recordsOf = sharedValue('recorded-state', recordedState);
const storedOf = sharedValue('stored-observations', async (id) => readStored(await recordsOf(id)));

/** Returns the recorded state with what the poller and the probes have seen, and remembers it. Contacts nobody. Throws NOT-FOUND. */
export async function observedState(clusterId: string, given?: ClusterStatus): Promise<ClusterState> {
  const [recorded, stored, kept, problems] = await Promise.all([
    recordsOf(clusterId),
    storedOf(clusterId),
    keptMemory(clusterId),
    currentProblems(clusterId),
  ]);
  const status = given ?? statusOf(clusterId);
  const now = Date.now();
  if (!status) return { ...recorded, at: now };
  const state = withObservations(recorded, {
    ...stored,
    ...sightingsOf(clusterId),
    ...expectations(clusterId, now, status.intervalMs),
    absentSince: new Map([...(stored.absentSince ?? []), ...stopTimes(clusterId)]),
    now,
    status,
    recoveredAt: recoveredAt(clusterId),
    tables: probeResults(clusterId).tables,
    memory: kept.memory,
  });
  if (problems.some(({ isAccount }) => isAccount)) state.isLoginRejected = true;
  // A status that has been overtaken would count one failure twice.
  if (status.seq < (statusOf(clusterId)?.seq ?? 0)) return { ...state, memory: kept.memory };
  kept.memory = state.memory;
  await saveMemory(clusterId);
  return state;
}
