// The one value that describes a cluster's state. Times are in ms since 1970.
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Remedy, Text } from '@/lib/core/text';
import type { Placement } from '@/lib/core/topology/replicas';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { RunKind, UnfinishedKind } from './operation-table';

export type Answer = 'yes' | 'no' | 'unknown';

/** What Deck can reach of a host. With `no-ssh`, its nodes respond but Deck cannot sign in. */
export type HostAccess = 'reachable' | 'no-ssh' | 'unreachable' | 'unknown';

/** The part of a run that a host missed while it was unreachable. */
export interface SkippedWork {
  operation: 'start' | 'stop' | 'backup' | 'licence';
  /** The input that does this part, without `clusterId`. */
  input: Record<string, unknown>;
  at: number;
}

export interface HostState {
  id: string;
  /** The address of its nodes. */
  address: string;
  /** Its name in the inventory. */
  name?: string;
  /** Where Deck signs in, if not at `address`. */
  sshAddress?: string;
  sshPort?: number;
  access: HostAccess;
  /** The code of the SSH error. */
  accessError?: string;
  /** Whether the cluster's other hosts reach it, whatever Deck reaches. */
  seenByPeers: Answer;
  /** Its nodes send heartbeats, although nobody is known to reach it. */
  isHeard?: boolean;
  /** None of its nodes runs, and they would not reach the controllers. */
  cutOff?: boolean;
  /** A recent boot that was no part of a maintenance. */
  rebootedAt?: number;
  /** Its nodes' address is on none of its interfaces, and Deck reaches no node there. */
  lacksAddress?: boolean;
  /** It has lost its installation or its data. */
  emptied?: boolean;
  /** One of its nodes cannot write to some path, perhaps only its log. */
  unwritable?: boolean;
  maintenance?: 'entering' | 'down' | 'leaving';
  /** A user has said that it will never return. */
  declaredLost?: boolean;
  skipped?: SkippedWork[];
}

/**
 * - `slow`: it runs, and replies late. Test for both with `isRunning`.
 * - `unresponsive`: it has a process, but is silent. `inContact` is `unknown` until there is evidence that it fails.
 * - `stopped`: a user or the active run stopped it on purpose.
 * - `down`: it has no process, and should have one.
 * - `held`: maintenance, an unfinished operation or a hold file keeps it from starting.
 * - `unknown`: neither Deck nor a peer sees it.
 */
export type NodeCondition =
  | 'running'
  | 'slow'
  | 'starting'
  | 'unresponsive'
  | 'stopped'
  | 'down'
  | 'held'
  | 'unknown';

export interface NodeState {
  alias: string;
  role: NodeSpec['role'];
  host: string;
  port: number;
  condition: NodeCondition;
  /** Whether it is in contact with the leader or, without one, with the largest group of running nodes. */
  inContact: Answer;
  /** Its process is suspended, so it is not merely busy. */
  suspended?: boolean;
  /** When `condition` last changed. */
  since?: number;
  /** It has returned or is being rebuilt, and Deck has not yet seen that its replicas are current. */
  catchingUp?: boolean;
  /** That check is overdue, so its replicas may well be current. */
  isCheckOverdue?: boolean;
  /** It may lack current replicas that no other running node has, so queries that use them can fail. */
  mayBeEmpty?: boolean;
  /** It is down, but has run since its host rebooted. */
  diedAfterBoot?: boolean;
  /** Its service or the controller starts it again without Deck. */
  restartsItself?: boolean;
  /** Why it would not start, or did not at the last attempt. With `mayNeedRebuild`, files are gone that only a person or a rebuild can put back. */
  startProblem?: { message: Text; remedy?: Remedy; code?: string; mayNeedRebuild?: true };
  /** It cannot write to its volumes, redo logs or metadata. */
  cannotStore?: boolean;
  /** Deck cannot check its disk now, which had failed at the last check. */
  mayNotStore?: boolean;
  /** Its volumes have reached `volumeUsageThreshold`, so it creates no partitions. */
  isFull?: boolean;
  /** It sends heartbeats, but a serving host cannot connect to its port. */
  blocked?: boolean;
  /** It sends heartbeats, but Deck cannot connect to it, and no other host could be asked to try. */
  isUntested?: boolean;
  /** It runs without chunks that it had, although the leader may still list them. */
  lacksChunks?: boolean;
  /** It answers urgent calls, but Deck's test queries keep timing out. */
  stallsQueries?: boolean;
  /** Those queries share its single web worker, so clients may well be served. */
  sharesWebWorker?: boolean;
  /** It answers no call, but sends heartbeats, so the leader keeps giving it work. */
  isMute?: boolean;
  version?: string;
}

/** The chunks whose current replicas are on exactly these data nodes. */
export interface ReplicaGroup {
  holders: string[];
  chunks: number;
}

export interface StoppedRun {
  id: string;
  kind: RunKind;
  status: 'failed' | 'paused' | 'interrupted' | 'cancelled';
  errorCode?: string;
  /** False after a newer run, or after an error that a resume would meet again. */
  resumable: boolean;
  /** The addresses of the hosts that its remaining steps use. */
  needsHosts: string[];
  /** The addresses of the hosts whose maintenance would keep it from starting their nodes. */
  startsOn?: string[];
  /** The aliases of the nodes that it took down and did not bring back. */
  out?: string[];
}

export interface ActiveRun {
  id: string;
  kind: RunKind;
  title: Text;
  /** It never stops or starts a node. */
  background: boolean;
  /** The aliases of the nodes whose absence it explains. It excuses no other node. */
  away?: string[];
  /** The aliases of the nodes that may not be started beside it. Absent if no node may, unless it is `background`. */
  holds?: string[];
  /** From this time on, a pause interrupts its present work. */
  pausableFrom?: number;
}

/** What a run touches. */
export interface Scope {
  /** The addresses of the hosts on which it has work. */
  hosts: string[];
  starts: Pick<NodeState, 'alias' | 'role' | 'host'>[];
  /** The aliases of the nodes that it stops. Known only from a plan. */
  stops?: string[];
  /** It backs up metadata. */
  backsUp: boolean;
}

/** An operation as the API names it, and its input without `clusterId`. */
export interface OperationRequest {
  operation: string;
  input: Record<string, unknown>;
}

export interface Unfinished {
  kind: UnfinishedKind;
  /** Only for display. */
  title: Text;
  /** Absent while it is active, and after it has succeeded. */
  run?: StoppedRun;
  /** The aliases of the nodes that no other run may start. */
  holds: string[];
  /** The shell commands with which a person can finish it, by the host's address. */
  byHand?: { host: string; command: string }[];
  /** The operations that end it in place of a resume. */
  exits: Partial<Record<'finish' | 'repeat' | 'revert' | 'close', OperationRequest>>;
}

/** Failures of one thing, with no quiet period between them. Durations count only what Deck has observed. */
export interface Streak {
  since: number;
  failures: number;
  /** When its latest failure was last seen, or was seen to end. */
  failedAt: number;
  /** The length of the present failure, if there is one, and of the longest before it. */
  failingMs?: number;
  longestMs: number;
  quietMs: number;
  /** In its latest failure, the node had no process. */
  hasExited?: boolean;
  /** In how many of its failures that was so. */
  exits?: number;
  /** Each of its failures was only a silence that no other node could confirm or deny. */
  isUnconfirmed?: boolean;
}

/** What the recent samples have shown. It has at most one streak for each thing. */
export interface Memory {
  at: number;
  /** The last known leader. */
  leader?: string;
  nodes: (Streak & { alias: string })[];
  reads?: Streak;
  writes?: Streak;
  /** Changes of leader that no run explains. */
  elections?: Streak;
  /** Failed test queries that no node's failure explains. */
  probes?: Streak;
  /** The aliases of the nodes last seen with these faults. */
  cannotStore?: string[];
  stalled?: string[];
  /** When the first of the stalled nodes was found. */
  stalledSince?: number | undefined;
  blocked?: string[];
}

export interface ClusterState {
  clusterId: string;
  name: string;
  at: number;
  containerized: boolean;
  hosts: HostState[];
  nodes: NodeState[];
  /** The addresses of hosts that run nodes of this cluster, but are not in Deck's layout. */
  unlistedHosts?: string[];
  /** The leader's alias, whether or not Deck reaches it. Null if there is none, and absent if unknown. */
  leader?: string | null;
  /** The leader's list of nodes says nothing, so `nodes` has only their own answers. */
  untold?: CannotTell;
  /** Where the configuration puts replicas. `factor` is the configured one, if the layout is too small for it. */
  placements: (Placement & { factor?: number })[];
  /** A new partition needs a different host for each replica. */
  replicasApart: boolean;
  /** Where the replicas were last seen. Absent if unknown. */
  replicas?: ReplicaGroup[];
  /** Some replicas exist but are stale or damaged, so `replicas` leaves them out. */
  hasBadReplicas?: boolean;
  /** The replica check cannot read some of the server's replies, so it could miss a fault. */
  areReplicasUntold?: boolean;
  /** How many of the chunks with too few replicas are cold, and so cannot be copied. */
  coldShort?: number;
  /** Why Deck's latest real read or write failed. */
  failing?: { reads?: Text; writes?: Text };
  /** A review has only the streaks of nodes, and the stalled nodes. */
  memory?: Memory;
  unfinished: Unfinished[];
  /** If a start runs beside a long run, this is the start, and `away` covers both. */
  activeRun?: ActiveRun;
  /** A run has kept Deck from testing reads and writes for some minutes, or its test cannot tell. */
  isUnprobed?: boolean;
  /** DolphinDB has rejected Deck's password. A review does not know this. */
  isLoginRejected?: boolean;
}
