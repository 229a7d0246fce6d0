import 'server-only';
import pMap from 'p-map';
import { missingCommand, showsMissing } from '@/lib/cluster/installations/missing';
import { CHECK_MS, runCheck } from '@/lib/cluster/installations/remote';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import type { ClusterState, HostState } from '@/lib/state/types';

const HOSTS_AT_ONCE = 20;

async function isEmptied({ installations }: ResolvedCluster, { id, access }: HostState): Promise<boolean> {
  if (access !== 'reachable') return false;
  const own = installations.filter(({ hostId }) => hostId === id);
  try {
    return await withHost(id, async (conn) => {
      const ctx = { conn, signal: AbortSignal.timeout(CHECK_MS) };
      const outputs = await Promise.all(
        own.map((at) => runCheck(ctx, missingCommand(at), `inspect ${at.dir}`)),
      );
      return outputs.every(showsMissing);
    });
  } catch (error) {
    if (!isAppError(error)) throw error;
    // The host stays in the plan, whose own checks then report the error.
    return false;
  }
}

/** Marks the hosts that have lost their installations. A review asks only if the way out of an unfinished operation depends on it. */
export async function withEmptied(cluster: ResolvedCluster, state: ClusterState): Promise<ClusterState> {
  const mustAsk = state.unfinished.some(({ kind }) => ['restore', 'node-change', 'rehearsal'].includes(kind));
  if (!mustAsk) return state;
  const mark = async (host: HostState): Promise<HostState> =>
    (await isEmptied(cluster, host)) ? { ...host, emptied: true } : host;
  return { ...state, hosts: await pMap(state.hosts, mark, { concurrency: HOSTS_AT_ONCE }) };
}
