import type { SentChange } from '@/lib/core/changes/subjects';
import { metricNames, type NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import { significant } from './significant';
import type { ClusterStatus, Figure, NodeStatus, StatusSummary } from './types';

export { metricNames };

/** The events of `GET /api/live`: each event's name and the type of its JSON data. */
export interface LiveEvents {
  /** First event: the name of this stream, for `POST /api/setLiveView`. */
  hello: { stream: string };
  /** Every cluster at first, later those that changed; `gone` has the ids of clusters that are no longer there. */
  glances: { changed: StatusSummary[]; gone?: string[] };
  /** The cluster's full status. Sent again when a delta cannot express a change. */
  snapshot: WireSnapshot;
  delta: StatusDelta;
  /** Open alerts of all clusters together, and by cluster. */
  alerts: {
    open: number;
    byCluster: Record<string, number>;
    /** Open incidents by cluster. Deck's own have the empty key. */
    incidents?: Record<string, number>;
    /** Their worst severity, by the same keys. */
    worst?: Record<string, 'critical' | 'warning' | 'info'>;
  };
  /** What has changed in Deck: at first while the tab had no stream, later as it happens. */
  changes: SentChange[];
  /** Sent every second. `now` is the server's clock, and `at` is when the status was last confirmed. `diskFull` refers to Deck's own disk. */
  beat: { now: number; at?: number; intervalMs?: number; diskFull?: boolean };
}

/** The response of `GET /api/liveNow`. */
export interface LiveNow {
  /** The server's clock. */
  now: number;
  glances: StatusSummary[];
  alerts: LiveEvents['alerts'];
  diskFull?: boolean;
  /** The requested cluster's status. */
  status?: ClusterStatus;
}

/**
 * `[node, columns, ...values]`: position of the node in `nodes`, a bit for each column of `metricNames`,
 * and the values of the columns whose bit is set, in that order.
 */
export type FigureRow = [node: number, columns: number, ...values: Figure[]];

type Head = Omit<ClusterStatus, 'clusterId' | 'seq' | 'at' | 'nodes'>;
type Plain = Omit<NodeStatus, 'figures'>;
/** The fields that changed; null where an optional one is gone. */
export type Change<T> = { [K in keyof T]?: T[K] | null };

export interface WireSnapshot extends Omit<ClusterStatus, 'nodes'> {
  nodes: Plain[];
  figures: FigureRow[];
}

/** The changes between two status snapshots of one cluster. Nodes are identified by position. */
export interface StatusDelta {
  clusterId: string;
  /** The `seq` of the status it applies to. */
  base: number;
  seq: number;
  at: number;
  head?: Change<Head>;
  nodes?: [node: number, change: Change<Plain>][];
  figures?: FigureRow[];
}

/** Keys of the parts that are compared and sent one by one. */
export const headKeys: (keyof Head)[] = [
  'intervalMs',
  'source',
  'leader',
  'hiddenLeader',
  'namedLeader',
  'quorum',
  'leaderSince',
  'version',
  'licenceExpires',
  'problems',
];
export const nodeKeys: (keyof Plain)[] = [
  'alias',
  'role',
  'host',
  'port',
  'throughSsh',
  'health',
  'hidden',
  'peersReach',
  'slow',
  'unconfirmed',
  'disputed',
  'suspended',
  'cutOff',
  'superseded',
  'displaced',
  'since',
  'witnessed',
  'evidence',
  'isLeader',
  'agent',
  'zone',
  'computeGroup',
  'publicNames',
  'restartFor',
];

const DIGITS = 3;
/** Counts are not rounded. */
const counts = new Set<NodeMetric>([
  'maxConnections',
  'maxMemSize',
  'workerNum',
  'connectionNum',
  'runningJobs',
  'queuedJobs',
  'runningTasks',
  'queuedTasks',
]);

/** Returns a metric as sent for an off-screen row: counts exactly, everything else as a number with three significant digits. */
export function quantise(metric: NodeMetric, figure: Figure): Figure {
  if (figure === null || counts.has(metric)) return figure;
  return significant(Number(figure), DIGITS);
}

/** Returns a row's metrics, by DolphinDB's column names. */
function valuesOf([, columns, ...values]: FigureRow): NodeStatus['figures'] {
  const names = metricNames.filter((_, bit) => columns & (1 << bit));
  return Object.fromEntries(names.map((name, at) => [name, values[at] ?? null]));
}

/** Decodes a `snapshot` event. */
export function readSnapshot({ nodes, figures, ...head }: WireSnapshot): ClusterStatus {
  const byNode = new Map(figures.map((row) => [row[0], valuesOf(row)]));
  return { ...head, nodes: nodes.map((node, at) => ({ ...node, figures: byNode.get(at) ?? {} })) };
}

/** Fields for which null is a valid value. For all others, null means that the field was removed. */
const nullable = new Set(['leader', 'isLeader']);

function changed<T extends object>(before: T, change: object): T {
  const kept = Object.entries(change).filter(([key, value]) => value !== null || nullable.has(key));
  const after = { ...before, ...Object.fromEntries(kept) };
  for (const [key, value] of Object.entries(change)) {
    if (value === null && !nullable.has(key)) delete (after as Record<string, unknown>)[key];
  }
  return after;
}

/** Applies a `delta`, keeping unchanged node objects. Undefined if the delta does not match this status: reopen the stream. */
export function applyDelta(status: ClusterStatus, delta: StatusDelta): ClusterStatus | undefined {
  if (delta.clusterId !== status.clusterId || delta.base !== status.seq) return undefined;
  const after = delta.head ? changed(status, delta.head) : { ...status };
  const nodes = delta.nodes || delta.figures ? [...status.nodes] : status.nodes;
  for (const [at, change] of delta.nodes ?? []) {
    const node = nodes[at];
    if (node) nodes[at] = changed(node, change);
  }
  for (const row of delta.figures ?? []) {
    const node = nodes[row[0]];
    if (node) nodes[row[0]] = { ...node, figures: { ...node.figures, ...valuesOf(row) } };
  }
  return { ...after, seq: delta.seq, at: delta.at, nodes };
}
