// Other checks that share the round's one command per host.
import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { watchBackupDirectories } from '@/lib/table-backups/policies/watch-directories';
import type { Question } from './host-round';
import { restartWatches } from './restarts';

export interface HostWatch extends Question {
  /** Not called if the host does not respond. */
  read(output: string): Promise<unknown>;
}

export const WATCHES: ((cluster: ResolvedCluster) => Promise<HostWatch[]>)[] = [
  restartWatches,
  watchBackupDirectories,
];
