import type { RecordSetupArgs } from '@/lib/cluster/rollout/node-change-args';
import { singleton } from '@/lib/core/singleton';
import type { NodeChange } from '@/lib/core/topology/change-nodes';

/** The planned change and the run that applied it. */
export type SetupRecord = Omit<RecordSetupArgs, 'controllers' | 'absent'> & { runId: string };

/** Stores a node change once the leader has accepted it. Set at startup, because actions have no database access. */
export interface SetupStore {
  isRecorded(clusterId: string, nodeChange: NodeChange): Promise<boolean>;
  /** Stores topology, hosts, revision, restart marks and audit entry together. Returns the revision number. */
  record(change: SetupRecord): Promise<number>;
}

const held = () => singleton<{ store?: SetupStore }>('setup-store', () => ({}));

export function setSetupStore(store: SetupStore): void {
  held().store = store;
}

/** Returns the store; throws if it has not been set. */
export function setupStore(): SetupStore {
  const found = held().store;
  if (!found) throw new Error('setSetupStore was not called');
  return found;
}
