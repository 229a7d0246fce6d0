import 'server-only';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import { getRunView } from '@/lib/runs/queries';
import type { ClusterState } from '@/lib/state/types';
import { type WaysOn, waysOn } from '@/lib/state/ways-on';
import { describeRun } from './stopped-runs';

/** By then, monitoring has noticed a dead host itself. */
const RECENT_MS = 30_000;

/** Adds the hosts that a run has just lost to an observed state. */
export async function withFailedHosts(state: ClusterState): Promise<ClusterState> {
  const ids = state.unfinished.flatMap(({ run }) => (run?.status === 'failed' ? run.id : []));
  const views = await Promise.all(ids.map(getRunView));
  const failed = views
    .filter(({ endedAt = '' }) => Date.now() - Date.parse(endedAt) < RECENT_MS)
    .flatMap(({ stages }) => stages)
    .flatMap(({ steps }) => steps)
    .filter(({ error }) => error && isNoResponse(error.code));
  const hosts = state.hosts.map((host) =>
    failed.some(({ hostId }) => hostId === host.id) ? { ...host, access: 'unreachable' as const } : host,
  );
  return { ...state, hosts };
}

/** Returns the ways on from any run, including one that leaves nothing unfinished. */
export async function waysAfterRun(state: ClusterState, runId: string): Promise<WaysOn> {
  const open = state.unfinished.find(({ run }) => run?.id === runId);
  return waysOn(state, open ?? { kind: 'run', ...(await describeRun(state, runId)), holds: [], exits: {} });
}
