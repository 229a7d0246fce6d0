// Other checks that share the round's one command per host.
import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { watchBackupDirectories } from '@/lib/table-backups/policies/watch-directories';
import type { Question } from './host-round';
import { restartWatches } from './restarts';

export interface HostWatch extends Question {
  read(output: string): Promise<unknown>;
  /** Called instead of `read` if the host does not respond. */
  unanswered?(): Promise<unknown>;
}

export const WATCHES: ((cluster: ResolvedCluster) => Promise<HostWatch[]>)[] = [
  restartWatches,
  watchBackupDirectories,
];
