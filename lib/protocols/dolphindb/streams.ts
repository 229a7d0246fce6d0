import {
  errorOf,
  idOf,
  ifSupported,
  isTrue,
  isUnset,
  listOf,
  numberOf,
  type Row,
  rowsOf,
  textOf,
  unexpectedResult,
  type WallTime,
  wallTimeOf,
  whole,
} from './listing';
import type { CallOptions, DdbSession } from './session';
import { parseTopic, type Topic } from './stream-topic';
import type { DdbValue } from './value';
import { dictionary } from './values';

interface Queue {
  /** Rows waiting. */
  queueDepth: number;
  queueLimit: number | undefined;
}

/** A subscription of this node. Its counters restart with it. */
export interface Subscription extends Topic, Queue {
  topic: string;
  /** Undefined until the first row arrives. */
  workerId: number | undefined;
  processed: number;
  failed: number;
  lastFailedAt: WallTime | undefined;
  /** It stays after the handler has recovered. */
  lastError: string;
  batchSize: number;
  /** The Chinese manual gives this column in milliseconds, the English one in seconds. */
  throttleMs: number;
  persistOffset: boolean;
  /** Set for an HA subscription, which follows the leader of this group. */
  raftGroup: number | undefined;
}

/** A node or application that subscribes to a table of this node. */
export interface Subscriber {
  table: string;
  /** `host:port`, or the channel of a UDP multicast. */
  subscriber: string;
  actions: string[];
  /** The offset of the last published row. */
  offset: number | undefined;
}

export interface StreamingStatus {
  subscriptions: Subscription[];
  subscribers: Subscriber[];
  /** One for each connected subscriber, whose `host:port` is `client`. */
  publishQueues: (Queue & { client: string; tables: string[] })[];
  persistenceQueues: (Queue & { workerId: number | undefined; tables: string[] })[];
}

const queueOf = (row: Row): Queue => ({
  queueDepth: numberOf(row.queueDepth) ?? 0,
  queueLimit: numberOf(row.queueDepthLimit),
});

function subscriptionOf(row: Row): Subscription {
  const topic = textOf(row.topic ?? row.topics);
  return {
    topic,
    ...parseTopic(topic),
    ...queueOf(row),
    workerId: idOf(row.workerId),
    processed: numberOf(row.processedMsgCount) ?? 0,
    failed: numberOf(row.failedMsgCount) ?? 0,
    lastFailedAt: wallTimeOf(row.lastFailedTimestamp),
    lastError: errorOf(row.lastErrMsg),
    batchSize: numberOf(row.batchSize) ?? 0,
    throttleMs: numberOf(row.throttle) ?? 0,
    persistOffset: isTrue(row.persistOffset),
    raftGroup: idOf(row.raftGroup) || undefined,
  };
}

const subscriberOf = (row: Row): Subscriber => ({
  table: textOf(row.tableName),
  subscriber: textOf(row.subscriber ?? row.channel),
  actions: listOf(row.actions),
  offset: idOf(row.msgOffset),
});

function statusOf(tables: Row): StreamingStatus {
  const source = 'getStreamingStat';
  const counters = ['topic|topics', 'queueDepth', 'processedMsgCount', 'failedMsgCount'];
  return {
    subscriptions: rowsOf(tables.subWorkers, source, counters)
      .map(subscriptionOf)
      .filter(({ topic }) => topic),
    subscribers: [tables.pubTables, tables.udpPubTables]
      .flatMap((table) => rowsOf(table, source, ['tableName', 'subscriber|channel']))
      .map(subscriberOf),
    publishQueues: rowsOf(tables.pubConns, source, ['client', 'queueDepth']).map((row: Row) => ({
      ...queueOf(row),
      client: textOf(row.client),
      tables: listOf(row.tables),
    })),
    persistenceQueues: rowsOf(tables.persistWorkers, source, ['queueDepth']).map((row: Row) => ({
      ...queueOf(row),
      workerId: idOf(row.workerId),
      tables: listOf(row.tables),
    })),
  };
}

function tablesOf(value: DdbValue, source: string): Row {
  if (value.form !== 'dict' && value.form !== 'void') throw unexpectedResult(source);
  return dictionary(value);
}

/** Returns what a data or compute node publishes and subscribes to. */
export async function streamingStatus(
  session: DdbSession,
  options: CallOptions,
): Promise<StreamingStatus | undefined> {
  // From 3.00.5 the call fails on a node that has streaming turned off.
  const isOff = () => isUnset(session, 'maxPubConnections', options);
  const value = await ifSupported(session.call('getStreamingStat', [], whole(options)), isOff);
  return value && statusOf(tablesOf(value, 'getStreamingStat'));
}

export interface StreamEngine {
  name: string;
  /** Such as `TimeSeriesEngine`. */
  type: string;
  /** `OK` or `FATAL`. Empty if this type of engine reports none. */
  status: string;
  lastError: string;
  /** Empty if it saves no snapshots. */
  snapshotDir: string;
}

export async function streamEngines(
  session: DdbSession,
  options: CallOptions,
): Promise<StreamEngine[] | undefined> {
  const value = await ifSupported(session.call('getStreamEngineStat', [], whole(options)));
  if (!value) return undefined;
  return Object.entries(tablesOf(value, 'getStreamEngineStat')).flatMap(([type, table]) =>
    rowsOf(table, 'getStreamEngineStat', ['name']).map((row: Row) => ({
      name: textOf(row.name),
      type,
      status: textOf(row.status),
      lastError: errorOf(row.lastErrMsg ?? row.lastErrorMessage),
      snapshotDir: textOf(row.snapshotDir),
    })),
  );
}
