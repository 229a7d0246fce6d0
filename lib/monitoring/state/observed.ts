import 'server-only';
import { recoveredAt } from '@/lib/cluster/rollout/recovered';
import { recordedState } from '@/lib/cluster/state/recorded';
import { singleton } from '@/lib/core/singleton';
import { probeResults } from '@/lib/monitoring/probes/results';
import { sightingsOf } from '@/lib/monitoring/probes/sightings';
import { statusHub } from '@/lib/monitoring/status/hub';
import { statusOf } from '@/lib/monitoring/status/status';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import type { ClusterState } from '@/lib/state/types';
import { withObservations } from './build';
import type { Stored } from './observations';
import { expectations } from './planned-stops';
import { readStored } from './stored';

/** With this many clusters, the records of a quiet one are kept for about a second per cluster. */
const FLEET = 8;
const MOST_KEPT_MS = 90_000;

type Records = [recorded: ClusterState, stored: Stored];

const kept = () =>
  singleton('state-records', () => new Map<string, { until: number; records: Promise<Records> }>());

/** Call when a run or a check has changed what is stored about a cluster. */
export const forgetRecords = (clusterId: string): void => void kept().delete(clusterId);

async function recordsOf(clusterId: string): Promise<Records> {
  const last = kept().get(clusterId);
  if (last && performance.now() < last.until) return last.records;
  const records = recordedState(clusterId).then(
    async (state): Promise<Records> => [state, await readStored(state)],
  );
  const { size } = statusHub().pollers;
  if (size < FLEET) return records;
  const entry = { until: 0, records };
  kept().set(clusterId, entry);
  const [{ unfinished, activeRun, hosts }] = await records;
  const isOpen = hosts.some((host) => host.maintenance || host.declaredLost || host.skipped?.length);
  if (!isOpen && !activeRun && unfinished.length === 0)
    entry.until = performance.now() + Math.min(MOST_KEPT_MS, size * 1000) * (1 - Math.random() / 2);
  return records;
}

/** Returns the recorded state with what the poller and the probes have seen. Contacts nobody. Throws NOT-FOUND. */
export async function observedState(clusterId: string, given?: ClusterStatus): Promise<ClusterState> {
  const [recorded, stored] = await recordsOf(clusterId);
  const status = given ?? statusOf(clusterId);
  if (!status) return recorded;
  const now = Date.now();
  return withObservations(recorded, {
    ...stored,
    ...sightingsOf(clusterId),
    ...expectations(clusterId, now, status.intervalMs),
    now,
    status,
    recoveredAt: recoveredAt(clusterId),
    tables: probeResults(clusterId).tables,
  });
}
