import { type Abridged, abridge, expand } from './catalogue-text.ts';
import type { Snapshot } from './raft-store.ts';

export interface VoteRequest {
  term: number;
  candidate: string;
  index: number;
  stateTerm: number;
  /** A pre-vote: only asks whether the vote would be granted, and changes nothing. */
  trial: boolean;
}

export interface VoteAnswer {
  term: number;
  granted: boolean;
}

export interface AppendRequest {
  term: number;
  leader: string;
  commit: number;
  snapshot?: SentSnapshot;
}

export interface AppendAnswer {
  /** Digests of the follower's databases. */
  held: string[];
  term: number;
  index: number;
  stateTerm: number;
}

/** A vote goes only to a candidate whose state is no older than the voter's own. */
export function holdsEnough({ stateTerm, index }: VoteRequest, own: Snapshot): boolean {
  return stateTerm > own.term || (stateTerm === own.term && index >= own.index);
}

/** Sums the votes until `wanted` is reached or all nodes have responded. */
export function firstMajority(asked: Promise<number>[], wanted: number): Promise<number> {
  return new Promise((resolve) => {
    let sum = 0;
    let left = asked.length;
    if (wanted <= 0 || left === 0) resolve(0);
    for (const one of asked)
      void one.then((vote) => {
        sum += vote;
        left -= 1;
        if (sum >= wanted || left === 0) resolve(sum);
      });
  });
}

type SentSnapshot = Snapshot & { databases: Abridged };

export const sentSnapshot = ({ state, ...position }: Snapshot, { held }: AppendAnswer): SentSnapshot => ({
  ...position,
  state: { ...state, databases: {} },
  databases: abridge(state.databases, held),
});

/** Returns undefined if the leader left out too much. The follower's answer then corrects it. */
export function receivedSnapshot(
  { databases: sent, ...snapshot }: SentSnapshot,
  own: Snapshot,
): Snapshot | undefined {
  const databases = expand(sent, own.state.databases);
  return databases && { ...snapshot, state: { ...snapshot.state, databases } };
}
