import type { Remedy, Text } from '@/lib/core/text';

/** Why a node is not in service, as far as Deck can find out. */
export interface Outage {
  alias: string;
  /** Its process exited unexpectedly. */
  died: boolean;
  /** When it stopped, in epoch ms, if known. */
  at?: number;
  /** When it failed to start, in epoch ms, if `why` is the reason for that. */
  startFailedAt?: number;
  why: Text;
  remedy?: Remedy;
  /** The code of the error or finding that `remedy` comes from, if any. */
  code?: string;
  /** The run that stopped it, or could not start it. */
  run?: { id: string; title: Text };
  /** The last lines of its log, newest last. */
  lines: string[];
}

/** A step of a run that stopped nodes; times in ms since 1970. */
export interface KnownStop {
  aliases: string[];
  from: number;
  to: number;
  /** Who started the run. */
  by: string;
  run: { id: string; title: Text };
}
