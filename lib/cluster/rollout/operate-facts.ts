import type { Finding } from '@/lib/core/findings/finding';
import type { ChunkState } from '@/lib/protocols/dolphindb/chunks';
import type { Unanswered } from './failed-queries';

/** The four operations of lib/operations/start-stop. Each is also the kind of its runs. */
export type OperateVerb = 'start' | 'stop' | 'restart' | 'rolling-restart';

/** The cluster's state when an operation is planned. */
export interface OperateFacts extends Unanswered {
  /** Alias of the leader; null when there is none. */
  leader: string | null;
  /** Set when there is no leader because another cluster's nodes respond on the controllers' addresses. */
  stranger?: Finding;
  /** Aliases of the controllers that respond and are in contact with each other. */
  controllersUp: string[];
  /** Aliases of the controllers that respond to Deck, but are not in contact with the others. */
  cutOff?: string[];
  /** Aliases that the leader sees online; empty without a leader. */
  online: string[];
  /** Data that is unavailable without the operation's nodes; absent if unknown. */
  lone?: { count: number; examples: string[] };
  /** The state of recovery, for a rolling restart; absent if unknown. */
  chunks?: ChunkState;
  /** Seconds after which the leader restarts an offline node, and whether that includes nodes stopped on purpose. */
  restart?: { seconds: number; level: 'CRASH' | 'OFFLINE' };
  /** The leader did not respond to the query about automatic restarts. */
  restartUnknown?: true;
  /** The nodes whose installation has a hold file. */
  held?: { aliases: string[]; afterClosedUpgrade: boolean; notRestored?: string[] };
  /** Hosts whose nodes a maintenance keeps down. */
  maintained?: { name: string; aliases: string[] }[];
  /** The nodes on hosts that the operation which includes this one skips. */
  leftOut?: string[];
  /** An agent waits for a restart with a setting that its nodes inherit. */
  agentsFirst?: true;
  /** Groups of an agent and its nodes that go down together, so that their container can be replaced. */
  together?: string[][];
}
