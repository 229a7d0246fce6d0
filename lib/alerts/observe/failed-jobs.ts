import 'server-only';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { monitoredCluster } from '@/lib/cluster/records/resolve-cluster';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { sweepNodes } from '@/lib/monitoring/streams/collect';
import { allStreams } from '@/lib/monitoring/streams/store';
import type { FailedJob } from './types';

const swept = () => singleton('alert-swept-clusters', () => new Set<string>());

/** Returns a cluster's failed background jobs. Undefined until its nodes have reported. */
export function failedJobsOf(clusterId: string): FailedJob[] | undefined {
  const nodes = [...(allStreams().get(clusterId)?.nodes.values() ?? [])];
  if (!swept().has(clusterId) || !nodes.some(({ clockMs }) => clockMs !== undefined)) return undefined;
  return nodes.flatMap(({ alias, remembered }) =>
    remembered.failures.map((job) => ({ ...job, node: alias })),
  );
}

/**
 * Signs in to the leader before the nodes are queried, and throws if that fails. An outdated password is then tried
 * only once, which matters because servers lock accounts.
 */
export async function requireAccount(clusterId: string): Promise<void> {
  await onClusterLeader(clusterId, async () => undefined, monitoredCluster);
}

/** Clusters whose jobs could not all be read last time. */
const failing = () => singleton('alert-job-failures', () => new Set<string>());

function warnOnce(clusterId: string, details: object): void {
  if (!failing().has(clusterId))
    logger().warn({ ...details, clusterId }, 'cannot read jobs; their alerts are paused');
  failing().add(clusterId);
}

async function inspect(clusterId: string): Promise<void> {
  const missed = await sweepNodes(clusterId);
  if (missed.length > 0) warnOnce(clusterId, { missed: missed.slice(0, 10), count: missed.length });
  else failing().delete(clusterId);
  swept().add(clusterId);
}

/** Reads the jobs of these clusters' nodes and finds new streams, one cluster at a time. Keeps the previous result where a query fails. */
export async function sampleFailedJobs(clusterIds: string[]): Promise<void> {
  for (const clusterId of clusterIds)
    await inspect(clusterId).catch((err: unknown) => {
      noteFault(err);
      warnOnce(clusterId, { err });
    });
}
