import type { Text } from '@/lib/core/text';
import type { WatchedCluster } from '@/lib/monitoring/status/inventory';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Subscriber } from '@/lib/protocols/dolphindb/streams';
import type { JobFailure, Schedule } from './jobs';
import type { KnownPath, Path } from './paths';
import type { EngineRow, Peer, QueueRow, Replication } from './view-types';

/** The last result of one kind of request. */
export interface LastResponse<T> {
  /** Kept when a later attempt fails. */
  value?: T;
  /** When the request for `value` was sent. */
  at: number;
  expiresAt: number;
  /** Why the last attempt failed. */
  why?: Text | undefined;
}

/** Returns the value if it can be taken as the present state. */
export const current = <T>({ value, expiresAt, why }: LastResponse<T>, now: number): T | undefined =>
  why || now > expiresAt ? undefined : value;

export interface NodeStreams {
  paths: ReadonlyMap<string, Path>;
  queues: QueueRow[];
  /** The greatest depth of any queue, in rows and as a share of its limit. */
  deepest: number;
  fullest: number;
  /** The subscribers of each table of this node. */
  published: ReadonlyMap<string, Subscriber[]>;
}

/** The stored part of a node's state. */
export interface Remembered {
  paths: KnownPath[];
  lost: KnownPath[];
  /** Topics whose absence is normal. */
  optional: string[];
  schedules: Schedule[];
  failures: JobFailure[];
}

export interface WatchedNode {
  alias: string;
  streams: LastResponse<NodeStreams>;
  engines: LastResponse<EngineRow[]>;
  jobs: LastResponse<true>;
  /** Replaced, never changed in place. */
  remembered: Remembered;
  saved: Remembered;
  /** Its wall clock minus Deck's clock. */
  clockMs?: number;
  triedAt: number;
  /** When its next scheduled job should have started. */
  jobsDueAt: number;
  /** Decides how often it is read. */
  activity: 'idle' | 'active' | 'troubled';
  /** Read it in the next round, even if it is idle. */
  isWanted?: boolean;
  session?: DdbSession | undefined;
}

export interface ReplicationState extends Replication {
  /** `sites` are all known addresses of the peer's controllers. */
  peers: (Peer & { sites: string[] })[];
}

export interface ClusterStreams {
  clusterId: string;
  nodes: Map<string, WatchedNode>;
  graphs: LastResponse<EngineRow[]>;
  /** Null if the cluster does not replicate. */
  replication: LastResponse<ReplicationState | null>;
  /** Recent totals, as for a path. */
  points: number[];
  /** When the Streams page last asked. */
  viewedAt: number;
  /** When its history was last stored. */
  storedAt?: number;
  isPolling?: boolean;
  /** What `nodes` was last matched with. */
  inventory?: WatchedCluster;
  /** The node that is asked for the cluster's graphs. */
  graphNode?: string | undefined;
  clean?: (text: string) => string;
}

const unread = <T>(): LastResponse<T> => ({ at: 0, expiresAt: 0 });

export function newNode(alias: string, stored: Partial<Remembered> = {}): WatchedNode {
  const remembered = { paths: [], lost: [], optional: [], schedules: [], failures: [], ...stored };
  return {
    alias,
    streams: unread(),
    engines: unread(),
    jobs: unread(),
    remembered,
    saved: remembered,
    triedAt: 0,
    jobsDueAt: Number.POSITIVE_INFINITY,
    activity: remembered.paths.length + remembered.lost.length > 0 ? 'active' : 'idle',
  };
}

export const newCluster = (clusterId: string, nodes: WatchedNode[]): ClusterStreams => ({
  clusterId,
  nodes: new Map(nodes.map((node) => [node.alias, node])),
  graphs: unread(),
  replication: unread(),
  points: [],
  viewedAt: 0,
});
