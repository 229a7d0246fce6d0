import 'server-only';
import { setTimeout } from 'node:timers/promises';
import { missingWork } from '@/lib/cluster/workloads/missing';
import { describeMissing } from '@/lib/cluster/workloads/words';
import { type Access, can } from '@/lib/core/access/access';
import { logger } from '@/lib/core/logger';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { statusHub } from '@/lib/monitoring/status/hub';
import { parseSite } from '@/lib/protocols/dolphindb/stream-topic';
import { pollStreams } from './collect';
import { SWEEP_MS, viewedPace } from './pace';
import { type QueueLimits, streamRows } from './rows';
import type { StreamsQuery } from './schemas';
import { type ClusterStreams, current } from './state';
import { streamsOf } from './store';
import type { Peer, StreamsView } from './view-types';

const FIRST_READ_MS = 1000;

/** Separate networks can use the same addresses, so only a single match counts. */
function clusterAt(sites: string[], ownId: string, access: Access): Peer['cluster'] {
  const wanted = sites.flatMap((site) => parseSite(site) ?? []);
  const [found, another] = [...statusHub().pollers.values()]
    .map(({ inventory }) => inventory)
    .filter(
      ({ id, nodes }) =>
        id !== ownId &&
        nodes.some(
          ({ role, host, port }) =>
            holdsMetadata({ role }) && wanted.some((site) => site.host === host && site.port === port),
        ),
    );
  return found && !another && can(access, 'viewer', found.id)
    ? { id: found.id, name: found.name }
    : undefined;
}

function replicationOf(
  { clusterId, replication }: ClusterStreams,
  access: Access,
  now: number,
): StreamsView['replication'] {
  const { value, at } = replication;
  if (!value) return undefined;
  const peers = value.peers.map(({ sites, ...peer }) => ({
    ...peer,
    cluster: clusterAt(sites, clusterId, access),
  }));
  return { ...value, peers, at, isCurrent: current(replication, now) !== undefined };
}

/** Returns one page of a cluster's streams. While it is asked for, the cluster is read more often. */
export async function streamsView(
  query: StreamsQuery,
  limits: QueueLimits,
  access: Access,
): Promise<StreamsView> {
  const { clusterId } = query;
  const cluster = await streamsOf(clusterId);
  const wasViewed = viewedPace(cluster, Date.now()) < SWEEP_MS;
  cluster.viewedAt = Date.now();
  if (!wasViewed) {
    const poll = pollStreams(clusterId).catch((err: unknown) =>
      logger().error({ err, clusterId }, 'reading streams failed'),
    );
    await Promise.race([poll, setTimeout(FIRST_READ_MS, undefined, { ref: false })]);
  }
  const missing = (await missingWork(clusterId)).map((row) => ({
    node: row.alias,
    runId: row.runId,
    text: describeMissing(row),
    scriptError: row.scriptError,
  }));
  const now = Date.now();
  return {
    ...streamRows(cluster, query, limits, now),
    missing,
    replication: replicationOf(cluster, access, now),
  };
}
