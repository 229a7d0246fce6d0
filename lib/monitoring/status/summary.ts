import { dequal } from 'dequal/lite';
import { conditionOf } from '@/lib/state/condition';
import { countsAsRunning, liveState } from './live-state';
import type { ClusterStatus, StatusSummary } from './types';

/** An otherwise unchanged summary is sent again once its timestamp is this old, in ms. */
const AGE_MS = 10_000;

/** Returns a cluster's summary for the clusters page. */
export function summarizeStatus(
  status: ClusterStatus,
  openAlerts: number,
  activeRun: StatusSummary['activeRun'],
): StatusSummary {
  const counts: StatusSummary['counts'] = {};
  for (const node of status.nodes) {
    const { role } = node;
    const count = counts[role] ?? { running: 0, total: 0 };
    counts[role] = { running: count.running + Number(countsAsRunning(node)), total: count.total + 1 };
  }
  const { clusterId, at, source, leader, quorum, version, licenceExpires } = status;
  const unchecked = status.nodes.filter(({ health }) => health === 'unknown').length;
  return {
    clusterId,
    at,
    source,
    counts,
    ...(unchecked > 0 && { unchecked }),
    leader: leader?.alias ?? null,
    ...(quorum ? { quorum } : {}),
    ...(version ? { version } : {}),
    ...(licenceExpires ? { licenceExpires } : {}),
    condition: conditionOf(liveState(status)),
    openAlerts,
    ...(activeRun ? { activeRun } : {}),
  };
}

/** Whether a summary has changed enough to be sent. */
export function isNews(before: StatusSummary | undefined, after: StatusSummary): boolean {
  if (!before || after.at - before.at >= AGE_MS) return true;
  return !dequal({ ...before, at: 0 }, { ...after, at: 0 });
}
