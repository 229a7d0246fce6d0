import 'server-only';
import { onLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { isDeckJob } from '@/lib/protocols/dolphindb/server-jobs';
import { activityOf } from '@/lib/workspace/jobs/activity';
import { currentRules } from './rules';
import type { FailedJob } from './types';

const seen = () => singleton('alert-failed-jobs', () => new Map<string, FailedJob[]>());

/** Returns a cluster's failed background jobs. Undefined until its nodes have reported. */
export const failedJobsOf = (clusterId: string): FailedJob[] | undefined => seen().get(clusterId);

/**
 * Signs in to the leader before the nodes are queried, and throws if that fails. An outdated password is then tried
 * only once, which matters because servers lock accounts.
 */
export async function requireAccount(clusterId: string): Promise<void> {
  await onLeader(clusterId, async () => undefined);
}

/** Clusters whose jobs could not all be read last time. */
const failing = () => singleton('alert-job-failures', () => new Set<string>());

function warnOnce(clusterId: string, details: object): void {
  if (!failing().has(clusterId))
    logger().warn({ ...details, clusterId }, 'cannot read jobs; their alerts are paused');
  failing().add(clusterId);
}

async function inspect(clusterId: string): Promise<void> {
  await requireAccount(clusterId);
  const { jobs, missed } = await activityOf(clusterId);
  if (missed.length > 0) warnOnce(clusterId, { missed });
  else failing().delete(clusterId);
  const silent = new Set(missed.map(({ node }) => node));
  const before = failedJobsOf(clusterId)?.filter(({ node }) => silent.has(node)) ?? [];
  const failed = jobs.flatMap(({ node, id, text, state, endedAt, error = '' }) =>
    state === 'failed' && endedAt && !isDeckJob(id) ? [{ node, id, text, at: endedAt, error }] : [],
  );
  seen().set(clusterId, [...before, ...failed]);
}

/** Queries these clusters' nodes for failed jobs, one cluster at a time. Keeps the previous result where a query fails. */
export async function sampleFailedJobs(clusterIds: string[]): Promise<void> {
  if (!(await currentRules()).some(({ kind, enabled }) => kind === 'job-failed' && enabled)) return;
  for (const clusterId of clusterIds)
    await inspect(clusterId).catch((err: unknown) => {
      noteFault(err);
      warnOnce(clusterId, { err });
    });
}
