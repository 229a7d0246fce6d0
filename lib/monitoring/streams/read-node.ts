import 'server-only';
import { toAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import type { WatchedCluster } from '@/lib/monitoring/status/inventory';
import { failedJobs } from '@/lib/protocols/dolphindb/activity';
import { rowsOf } from '@/lib/protocols/dolphindb/listing';
import { nodeTime, scheduledJobs } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { streamGraphs } from '@/lib/protocols/dolphindb/stream-graphs';
import { type StreamingStatus, streamEngines, streamingStatus } from '@/lib/protocols/dolphindb/streams';
import { followFailures, followSchedules, RECENT_JOBS } from './jobs';
import { checkPublisher } from './links';
import { lifetimeOf, SWEEP_MS } from './pace';
import { followPaths, hasBacklog, knownPaths } from './paths';
import { readReplication } from './read-replication';
import type { ClusterStreams, LastResponse, NodeStreams, WatchedNode } from './state';
import { remember } from './store';
import type { EngineRow, QueueRow } from './view-types';

export const ASK_MS = 5000;
const options = { timeoutMs: ASK_MS };
/** Jobs are read soon after a due time, because a restart would erase the record of the run. */
const AFTER_DUE_MS = 65_000;
/** From this depth on, a node is read more often. */
const DEEP = 10_000;

/** One visit to a node. */
export interface Visit {
  cluster: ClusterStreams;
  inventory: WatchedCluster;
  node: WatchedNode;
  session: DdbSession;
  clean: (text: string) => string;
  withJobs: boolean;
  isLeader: boolean;
  /** The time between readings of a node that has streams. */
  everyMs: number;
}

const unsupported: Text = {
  en: 'This DolphinDB version lacks a function that Deck needs. See the compatibility check.',
  zh: '此 DolphinDB 版本缺少 Deck 所需的函数，详见兼容性检查。',
};

/** Each reading fails on its own, so that a server that lacks one function loses only that part. */
async function attempt<T>(
  reading: LastResponse<T>,
  everyMs: number,
  read: () => Promise<T | undefined>,
): Promise<void> {
  const at = Date.now();
  try {
    const value = await read();
    if (value === undefined) reading.why = unsupported;
    else Object.assign(reading, { value, at, expiresAt: at + lifetimeOf(everyMs), why: undefined });
  } catch (error) {
    reading.why = toAppError(error).text;
  }
}

async function readJobs({ node, session, clean }: Visit): Promise<true | undefined> {
  const nodeNow = await nodeTime(session, options);
  const at = Date.now();
  node.clockMs = nodeNow - at;
  const table = await session.call('getRecentJobs', [RECENT_JOBS], options);
  const lists = { recent: rowsOf(table, 'getRecentJobs', ['jobId', 'receivedTime', 'endTime']), nodeNow, at };
  const cutOff = lists.recent[RECENT_JOBS - 1];
  const recent = cutOff ? await failedJobs(session, cutOff, options) : lists.recent;
  remember(node, { failures: followFailures(node.remembered.failures, { ...lists, recent }, clean) });
  const jobs = await scheduledJobs(session, options);
  if (!jobs) return undefined;
  const schedules = followSchedules(node.remembered.schedules, jobs, lists);
  remember(node, { schedules });
  const due = Math.min(...schedules.flatMap((schedule) => schedule.due ?? []));
  node.jobsDueAt = at + Math.max(0, due - nodeNow) + AFTER_DUE_MS;
  return true;
}

function queuesOf(node: string, { publishQueues, persistenceQueues }: StreamingStatus): QueueRow[] {
  const used = [...publishQueues, ...persistenceQueues].filter(
    ({ tables, queueDepth }) => tables.length + queueDepth > 0,
  );
  return used.map((queue) => ({
    node,
    kind: 'client' in queue ? 'publish' : 'persist',
    to: 'client' in queue ? queue.client : String(queue.workerId),
    tables: queue.tables.join(', '),
    depth: queue.queueDepth,
    limit: queue.queueLimit ?? 0,
  }));
}

async function readStreams({
  cluster,
  inventory,
  node,
  session,
  clean,
}: Visit): Promise<NodeStreams | undefined> {
  const status = await streamingStatus(session, options);
  if (!status) return undefined;
  for (const each of status.subscriptions) each.lastError &&= clean(each.lastError);
  const at = Date.now();
  const { remembered, streams, clockMs = Number.POSITIVE_INFINITY } = node;
  const before = {
    paths: streams.value?.paths ?? new Map(),
    known: [...remembered.paths, ...remembered.lost],
  };
  const { paths, lost } = followPaths(before, status.subscriptions, at, at + clockMs);
  for (const path of paths.values()) checkPublisher(path, node.alias, cluster, inventory);
  const optional = new Set(remembered.optional);
  remember(node, {
    paths: knownPaths(paths.values()),
    lost: lost.filter(({ topic }) => !optional.has(topic)),
  });
  const published = groupBy(status.subscribers, ({ table }) => table);
  let deepest = 0;
  let fullest = 0;
  for (const { queueDepth, queueLimit } of [
    ...status.subscriptions,
    ...status.publishQueues,
    ...status.persistenceQueues,
  ]) {
    deepest = Math.max(deepest, queueDepth);
    fullest = Math.max(fullest, queueLimit ? queueDepth / queueLimit : 0);
  }
  return { paths, published, deepest, fullest, queues: queuesOf(node.alias, status) };
}

async function readEngines({ node, session, clean }: Visit): Promise<EngineRow[] | undefined> {
  return (await streamEngines(session, options))?.map(({ name, type, status, lastError }) => ({
    node: node.alias,
    name,
    type,
    status,
    isFailed: status === 'FATAL',
    error: lastError && clean(lastError),
  }));
}

async function readGraphs({ session, clean }: Visit): Promise<EngineRow[]> {
  return ((await streamGraphs(session, options)) ?? []).map(({ name, status, reason }) => ({
    node: '',
    name,
    type: 'Orca',
    status,
    isFailed: status === 'failed' || status === 'error',
    error: clean(reason),
  }));
}

function activityOf({
  streams,
  engines: { value: engines = [] },
  remembered,
}: WatchedNode): WatchedNode['activity'] {
  const paths = [...(streams.value?.paths.values() ?? [])];
  const queues = streams.value?.queues ?? [];
  const isTroubled =
    remembered.lost.length > 0 ||
    engines.some(({ isFailed }) => isFailed) ||
    queues.some(({ depth }) => depth >= DEEP) ||
    paths.some(
      (path) => path.isFailing || path.isStuck || path.isDisconnected || hasBacklog(path.read, DEEP),
    );
  if (isTroubled) return 'troubled';
  const count = paths.length + remembered.paths.length + queues.length + engines.length;
  return count > 0 || streams.value?.published.size ? 'active' : 'idle';
}

/** Reads a node and updates its state. A failure is recorded in the reading that it concerns. */
export async function readNode(visit: Visit): Promise<void> {
  const { cluster, inventory, node, session, clean, withJobs, everyMs } = visit;
  const { replication, nodeArgs } = inventory;
  if (withJobs) await attempt(node.jobs, SWEEP_MS, () => readJobs(visit));
  if (replication && visit.isLeader)
    await attempt(cluster.replication, everyMs, () => readReplication(session, replication, clean, options));
  if (nodeArgs.get(node.alias)?.role === 'controller') return;
  await attempt(node.streams, everyMs, () => readStreams(visit));
  await attempt(node.engines, everyMs, () => readEngines(visit));
  node.activity = activityOf(node);
  if (node.activity === 'idle')
    for (const reading of [node.streams, node.engines]) reading.expiresAt = reading.at + lifetimeOf(SWEEP_MS);
  if (node.alias !== cluster.graphNode || !(withJobs || cluster.graphs.why || cluster.graphs.value?.length))
    return;
  await attempt(cluster.graphs, SWEEP_MS, () => readGraphs(visit));
  // Gives another node its turn.
  if (cluster.graphs.why) cluster.graphNode = undefined;
}
