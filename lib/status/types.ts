import type { DdbRole, Figure, NodeMetric } from '@/lib/dolphindb/perf-columns';
import type { Text } from '@/lib/text';

export type { DdbRole, Figure, NodeMetric };

/**
 * What Deck knows of a node: `running` answers; `starting` has a process but is not in service yet; `unresponsive` holds its port but does not answer;
 * `stopped` has no process; `unreachable` means that its host does not answer; `paused` is state 2 of the server; `unknown` until first seen.
 */
export type NodeHealth =
  | 'running'
  | 'starting'
  | 'unresponsive'
  | 'stopped'
  | 'unreachable'
  | 'paused'
  | 'unknown';

export interface NodeStatus {
  alias: string;
  role: DdbRole;
  host: string;
  port: number;
  /** Deck reaches its port through SSH only, and browsers most likely not at all. */
  throughSsh?: true;
  health: NodeHealth;
  /** Milliseconds since 1970 at which `health` became what it is. */
  since: number;
  /** Deck saw it become so; else `since` is only when Deck first looked. */
  witnessed?: true;
  /** What Deck saw that led to `health`, when it is not simply running. */
  evidence?: Text;
  /** null when unknown and where the cluster has no Raft group. */
  isLeader: boolean | null;
  /** Alias of the agent that starts this node; empty for controllers. */
  agent: string;
  zone: string;
  computeGroup: string;
  publicNames: string[];
  /** Units as in `ClusterNode`; columns that the server's version lacks are absent, and all are null for a node without process. */
  figures: Partial<Record<NodeMetric, Figure>>;
  /** Number of the configuration revision for which it has to be restarted. */
  restartFor?: number;
}

/** The source of the status: the leader, another controller, probes only, or none yet. */
export type StatusSource = 'leader' | 'controller' | 'probes' | 'none';

export interface ClusterStatus {
  clusterId: string;
  /** Increments with every status change. */
  seq: number;
  /** When the status was last confirmed, in epoch ms. */
  at: number;
  /** The current polling interval. */
  intervalMs: number;
  source: StatusSource;
  leader: { alias: string; host: string; port: number } | null;
  /** Raft members that answer, of all; absent without a Raft group. */
  quorum?: { alive: number; total: number };
  /** Milliseconds since 1970 of the last change of the leader seen by Deck. */
  leaderSince?: number;
  /** Version that the leader runs. */
  version?: string;
  /** Last day of the licence that the leader has loaded, `YYYY-MM-DD`. */
  licenceExpires?: string;
  nodes: NodeStatus[];
  /** What kept Deck from seeing more. */
  problems: Text[];
}

/** One line of the clusters page. */
export interface ClusterGlance {
  clusterId: string;
  at: number;
  source: StatusSource;
  /** Nodes that run and nodes in all, by role. */
  counts: Partial<Record<DdbRole, { running: number; total: number }>>;
  leader: string | null;
  quorum?: { alive: number; total: number };
  version?: string;
  licenceExpires?: string;
  openAlerts: number;
  activeRun?: {
    id: string;
    title: Text;
    by: string;
    /** Aliases of the nodes that it keeps out of service now. */
    away: string[];
    /** Nodes can be started while it runs. */
    background?: true;
  };
}
