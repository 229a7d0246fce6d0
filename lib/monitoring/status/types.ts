import type { DdbRole, Figure, NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import type { Text } from '@/lib/core/text';
import type { Condition } from '@/lib/state/condition';
import type { Answer } from '@/lib/state/types';

export type { DdbRole, Figure, NodeMetric };

/**
 * A node's health:
 * - `running`: it responds.
 * - `starting`: it has a process but is not in service yet.
 * - `isolated`: it responds to Deck, but has no contact with the rest of the cluster.
 * - `unresponsive`: it holds its port but does not respond.
 * - `stopped`: it has no process.
 * - `unreachable`: its host does not respond.
 * - `paused`: the server reports state 2.
 * - `unknown`: it has not been observed yet.
 */
export type NodeHealth =
  | 'running'
  | 'starting'
  | 'isolated'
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
  /** Deck reaches its port only through SSH, so browsers probably cannot reach it. */
  throughSsh?: true;
  health: NodeHealth;
  /** It runs, but Deck cannot connect to it. */
  hidden?: true;
  /** Whether the cluster's hosts connect to it. Present if they have failed to, or if Deck has since its start. */
  peersReach?: Answer;
  /** It is running, but replies late. */
  slow?: true;
  /** It is silent to Deck, and nothing else shows that it has failed. */
  unconfirmed?: true;
  /** It has failed Deck's probes, but the leader has listed it as online ever since it ran. */
  disputed?: true;
  /** Its process is suspended. */
  suspended?: true;
  /** It is stopped, and its host cannot connect to the running controllers. */
  cutOff?: true;
  /** The leader lists nodes that Deck does not know instead of it, so Deck's records are out of date. */
  superseded?: true;
  /** A node of another cluster responds at its address. */
  displaced?: true;
  /** When `health` last changed, in epoch ms. */
  since: number;
  /** Deck observed the change. Otherwise `since` is only the time of Deck's first check. */
  witnessed?: true;
  /** The evidence for `health`, unless the node is simply running. */
  evidence?: Text;
  /** null when unknown and where the cluster has no Raft group. */
  isLeader: boolean | null;
  /** Alias of the agent that starts this node; empty for controllers. */
  agent: string;
  zone: string;
  computeGroup: string;
  publicNames: string[];
  /** Units as in `ClusterNode`. Columns that the server's version lacks are absent. All are null for a node without a process. */
  figures: Partial<Record<NodeMetric, Figure>>;
  /** Number of the configuration revision for which it has to be restarted. */
  restartFor?: number;
}

/** The source of the status: the leader, another controller, probes only, or none yet. */
export type StatusSource = 'leader' | 'controller' | 'probes' | 'none';

export interface RaftMembers {
  alive: number;
  total: number;
  /** How many are silent to Deck, but may be in contact. */
  unconfirmed?: number;
}

export interface ClusterStatus {
  clusterId: string;
  /** Increments with every status change. */
  seq: number;
  /** When the status was last confirmed, in epoch ms. */
  at: number;
  /** The current polling interval, including a slow leader's delay. */
  intervalMs: number;
  source: StatusSource;
  leader: { alias: string; host: string; port: number } | null;
  /** The alias of a leader that Deck does not reach. `leader` is then null. */
  hiddenLeader?: string;
  /** The alias of a leader that its followers name, while Deck cannot tell whether it still leads. */
  namedLeader?: string;
  /** Responding and total Raft members. Absent without a Raft group. */
  quorum?: RaftMembers;
  /** When Deck last saw the leader change, in epoch ms. */
  leaderSince?: number;
  /** Version that the leader runs. */
  version?: string;
  /** Last day of the licence that the leader has loaded, `YYYY-MM-DD`. */
  licenceExpires?: string;
  nodes: NodeStatus[];
  /** Problems that kept Deck from getting a complete status. */
  problems: Text[];
}

/** One row of the clusters page. */
export interface StatusSummary {
  clusterId: string;
  at: number;
  source: StatusSource;
  /** Running and total nodes, by role. */
  counts: Partial<Record<DdbRole, { running: number; total: number }>>;
  /** The number of nodes that Deck has not checked yet, if any. */
  unchecked?: number;
  leader: string | null;
  quorum?: RaftMembers;
  version?: string;
  licenceExpires?: string;
  condition: Condition;
  openAlerts: number;
  activeRun?: {
    id: string;
    title: Text;
    by: string;
    /** Aliases of the nodes that the run currently keeps out of service. */
    away: string[];
    /** It never stops or starts a node. */
    background?: true;
  };
}
