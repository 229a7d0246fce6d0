// Turns a cluster's state into the rows of the Streams page. Pure.
import type { Text } from '@/lib/core/text';
import { parseTopic } from '@/lib/protocols/dolphindb/stream-topic';
import { hasBacklog, type Path } from './paths';
import type { StreamsQuery } from './schemas';
import { type ClusterStreams, current, type LastResponse, type WatchedNode } from './state';
import {
  type Listed,
  PAGE_SIZE,
  type PathRow,
  type PathState,
  pathStates,
  type StreamsView,
} from './view-types';

/** The limits of the alert rules, so that the page agrees with the alerts. */
export interface QueueLimits {
  rows: number;
  percent: number;
}

const MAX_ROWS = 20;
const outdated: Text = { en: 'The last reading is out of date.', zh: '上次读取的数据已过期。' };

function stateOf(
  { isDisconnected, isStuck, isFailing, read, rate }: Path,
  { rows, percent }: QueueLimits,
): PathState {
  if (isDisconnected) return 'disconnected';
  if (isStuck) return 'stuck';
  if (isFailing) return 'failing';
  if (hasBacklog(read, rows) || (read.queueLimit && 100 * read.queueDepth >= percent * read.queueLimit))
    return 'backlog';
  if (rate === undefined) return 'new';
  if (rate > 0) return 'flowing';
  return read.queueDepth > 0 ? 'waiting' : 'quiet';
}

function pathsOf(
  { alias: node, streams, remembered, engines: { value: all = [] } }: WatchedNode,
  limits: QueueLimits,
  now: number,
): PathRow[] {
  const engines = { total: all.length, failed: all.filter(({ isFailed }) => isFailed).length };
  const optional = new Set(remembered.optional);
  const isCurrent = current(streams, now) !== undefined;
  const rows = [...(streams.value?.paths.values() ?? [])].map((path): PathRow => {
    const {
      topic,
      publisher,
      table,
      action,
      queueDepth: depth,
      queueLimit: limit,
      failed,
      lastError: error,
    } = path.read;
    const state = isCurrent ? stateOf(path, limits) : 'unknown';
    return {
      node,
      topic,
      publisher,
      table,
      action,
      state,
      at: path.at,
      depth,
      limit,
      rate: path.rate,
      failed,
      error,
      engines,
      isOptional: optional.has(topic),
    };
  });
  for (const { topic, lostAt } of [...remembered.lost, ...(streams.value ? [] : remembered.paths)]) {
    const { publisher, table, action } = parseTopic(topic);
    rows.push({
      node,
      topic,
      publisher,
      table,
      action,
      state: lostAt ? 'lost' : 'unknown',
      at: streams.at || lostAt,
      engines,
    });
  }
  return rows;
}

/** Healthy rows keep their order, so that they do not jump with every reading. */
function worstFirst(a: PathRow, b: PathRow): number {
  const healthy = pathStates.indexOf('new');
  const rank = Math.min(healthy, pathStates.indexOf(a.state));
  const order = rank - Math.min(healthy, pathStates.indexOf(b.state));
  return order || (rank < healthy ? (b.depth ?? 0) - (a.depth ?? 0) : 0);
}

const first = <Row>(rows: Row[]): Listed<Row> => ({ rows: rows.slice(0, MAX_ROWS), total: rows.length });

/** Returns the nodes that can have streams. */
export const streamNodes = ({ nodes, inventory }: ClusterStreams): WatchedNode[] =>
  [...nodes.values()].filter(({ alias }) => inventory?.nodeArgs.get(alias)?.role !== 'controller');

/** Returns the nodes whose last reading failed or has expired. */
export function unreadOf(cluster: ClusterStreams, now: number): StreamsView['unread']['rows'] {
  const about = (node: string, ...readings: LastResponse<unknown>[]) => {
    const bad = readings.find(({ why, at, expiresAt }) => why || (at > 0 && now > expiresAt));
    return bad ? [{ node, why: bad.why ?? outdated }] : [];
  };
  const streaming = new Set(streamNodes(cluster));
  return [
    ...about('clusterReplication', cluster.replication),
    ...about('Orca', cluster.graphs),
    ...[...cluster.nodes.values()].flatMap((node) =>
      streaming.has(node)
        ? about(node.alias, node.streams, node.engines, node.jobs)
        : about(node.alias, node.jobs),
    ),
  ];
}

export function streamRows(
  cluster: ClusterStreams,
  query: Pick<StreamsQuery, 'filter' | 'offset'>,
  limits: QueueLimits,
  now: number,
): Omit<StreamsView, 'missing' | 'replication'> {
  const words = query.filter.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = (...texts: string[]) =>
    words.every((word) => texts.some((text) => text.toLowerCase().includes(word)));
  const marked = <Row>(reading: LastResponse<unknown>, rows: Row[] = []) =>
    rows.map((row) => ({ ...row, isCurrent: current(reading, now) !== undefined }));
  const nodes = streamNodes(cluster);
  const times = nodes.flatMap(({ streams }) => (current(streams, now) ? streams.at : []));
  const all = nodes.flatMap((node) => pathsOf(node, limits, now));
  const counts: StreamsView['counts'] = {};
  for (const { state } of all) counts[state] = (counts[state] ?? 0) + 1;
  const paths = all.filter(({ node, topic, state }) => matches(node, topic, state)).sort(worstFirst);
  const offset = query.offset < paths.length ? query.offset : 0;
  const engines = [cluster.graphs, ...nodes.map((node) => node.engines)]
    .flatMap((reading) => marked(reading, reading.value))
    .filter(({ node, name, type }) => matches(node, name, type));
  const queues = nodes
    .flatMap(({ streams }) => marked(streams, streams.value?.queues))
    .filter(({ node, to, tables }) => matches(node, to, tables));
  const waiting = nodes.filter(({ streams }) => !streams.at && !streams.why).length;
  return {
    now,
    nodes: { read: times.length, waiting, total: nodes.length },
    ...(times.length > 0 && { oldestAt: Math.min(...times) }),
    unread: first(unreadOf(cluster, now)),
    counts,
    paths: { rows: paths.slice(offset, offset + PAGE_SIZE), total: paths.length, offset },
    engines: first(engines.sort((a, b) => Number(b.isFailed) - Number(a.isFailed))),
    queues: first(queues.sort((a, b) => b.depth - a.depth)),
  };
}
