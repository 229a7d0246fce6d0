import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { ChunkCounts, SampledChunk } from '@/lib/protocols/dolphindb/chunk-census';

interface Part {
  /** Taken just before a stop. Otherwise the cluster went on working, and anything may have been dropped since. */
  atStop?: boolean;
  /** A run found this data missing. Later runs compare with it until it is back or its loss is accepted. */
  missed?: boolean;
}

/** What the leader lists. */
export interface Catalogue extends Part {
  leader: string;
  chunks: ChunkCounts;
  withoutReplica: ChunkCounts;
  sample: SampledChunk[];
}

/** What a data node has, and what the leader expects there. */
export interface Holdings extends Part {
  held: ChunkCounts;
  listed: ChunkCounts;
  sample: SampledChunk[];
}

/** The tables that Deck tried to read, by full name. */
export interface Reads extends Part {
  readable: string[];
  unreadable: string[];
  /** There was time to try every table. */
  isWhole?: boolean;
  /** A start failed for these tables. Repeating it fails too, until they are back or their loss is accepted. */
  lost?: string[];
}

/** A request that failed. */
export interface Failure {
  /** An alias or a table. */
  subject: string;
  code: string;
  seen: string;
  cannotTell?: CannotTell;
}

/** A cluster's data at one moment. A part that could not be counted is absent. */
export interface Census {
  catalogue?: Catalogue | undefined;
  nodes: Record<string, Holdings>;
  reads?: Reads | undefined;
  failures: Failure[];
}

/** A census that also looked for the samples of an earlier one. */
export interface Recount extends Census {
  listed: SampledChunk[];
  kept: Record<string, SampledChunk[]>;
  readErrors: Failure[];
  /** Nodes that are not running, if that explains a missing leader or an unreadable table. */
  down: string[];
  /** Some of them do run, but the leader lists them as offline. They may only have yet to report. */
  hasCutOff?: boolean;
  /** The databases that need one of those nodes. If absent, any may. */
  waiting?: string[];
}
