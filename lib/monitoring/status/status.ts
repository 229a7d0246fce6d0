import 'server-only';
import { inventoryChanged } from '@/lib/cluster/records/changes';
import { type Access, can, fullAccess } from '@/lib/core/access/access';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { hasDiskSpace } from '@/lib/platform/db/disk-space';
import { onHub, statusHub } from './hub';
import type { ClusterStatus, StatusSummary } from './types';
import { visibleCounts } from './visible';
import type { LiveNow } from './wire';

/** Longer than the interval between requests from a tab that polls `liveNow`. */
const ASKED_MS = 15_000;
/** Hung controllers can hold a poll up for a minute, and that is when users need the status most. */
const FRESH_MS = 3000;

/** Returns a cluster's latest status. Undefined for a draft and just after startup. */
export function statusOf(clusterId: string): ClusterStatus | undefined {
  return statusHub().pollers.get(clusterId)?.status;
}

/** Waits for a poll that starts after this call. Returns false if it is late or the cluster is not polled. */
export async function refreshStatus(clusterId: string): Promise<boolean> {
  // A run that has just ended may have deployed the cluster, or changed its nodes.
  await inventoryChanged();
  const poller = statusHub().pollers.get(clusterId);
  if (!poller) return false;
  return untilAborted(poller.refresh(), AbortSignal.timeout(FRESH_MS)).then(
    () => poller.errors.length === 0,
    () => false,
  );
}

/** Returns the summary of every deployed cluster for the clusters page. */
export function statusSummaries(access: Access = fullAccess): StatusSummary[] {
  return [...statusHub().summaries].flatMap(([id, summary]) => (can(access, 'viewer', id) ? [summary] : []));
}

/** Calls `listener` on each status change. Returns a function that unsubscribes. */
export function onStatusChange(
  listener: (status: ClusterStatus, before: ClusterStatus | undefined) => void,
): () => void {
  return onHub('status', listener);
}

/** Polls a cluster at the fast interval until the signal aborts. */
export function watchStatus(clusterId: string, signal: AbortSignal): void {
  if (signal.aborted) return;
  const leave = statusHub().pollers.get(clusterId)?.watch();
  if (leave) signal.addEventListener('abort', leave, { once: true });
}

/** Returns one snapshot of the live stream's data. The caller counts as a viewer until its next request is due. */
export function liveNow(wanted: string | undefined, access: Access = fullAccess): LiveNow {
  const clusterId = can(access, 'viewer', wanted) ? wanted : undefined;
  const status = clusterId ? statusOf(clusterId) : undefined;
  if (clusterId) {
    const left = new AbortController();
    watchStatus(clusterId, left.signal);
    setTimeout(() => left.abort(), ASKED_MS).unref();
  }
  return {
    now: Date.now(),
    glances: statusSummaries(access),
    alerts: visibleCounts(statusHub().alerts, access),
    ...(status && { status }),
    ...(!hasDiskSpace() && { diskFull: true }),
  };
}
