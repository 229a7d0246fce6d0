import type { HostBoot } from '@/lib/cluster/records/probe-notes';
import { credible } from '@/lib/core/time/clock';
import type { ProbeResult } from '@/lib/monitoring/probes/results';
import type { Sightings } from '@/lib/monitoring/probes/sightings';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import type { Memory, ReplicaGroup } from '@/lib/state/types';

/** What earlier checks and runs have left in the database. Times are in ms since 1970. */
export interface Stored {
  boots: HostBoot[];
  /** The version that each node last ran, by alias. */
  versions: Map<string, string | undefined>;
  /** When the last process that Deck has seen of each node started, by alias. */
  startedAt?: Map<string, number>;
  /** When each process started that Deck did not start, by alias. */
  restartedAt?: Map<string, number>;
  /** When each node that is not back yet went down or was stopped, by alias. */
  absentSince?: Map<string, number>;
  replicas?: ReplicaGroup[];
  /** The last replica check. It is not settled while chunks recover. */
  replicaCheck?: { at: number; isSettled: boolean };
  hasBadReplicas?: boolean;
  areReplicasUntold?: boolean;
  coldShort?: number;
  /** The controllers and agents that something starts when their host boots. */
  startAtBoot: string[];
  /** The controllers start data and compute nodes that have died. */
  restartsWorkers: boolean;
  /** Each data node's `volumeUsageThreshold`, by alias. */
  thresholds: Map<string, number>;
  /** The last run that changed the cluster. */
  lastRun?: { endedAt: number; succeeded: boolean };
}

export interface Observations
  extends Stored,
    Pick<Sightings, 'hosts' | 'readiness' | 'failedStarts' | 'joining' | 'tablesSkippedAt'> {
  now: number;
  status: ClusterStatus;
  /** That of the previous state. */
  memory?: Memory;
  tables?: ProbeResult;
  /** When a run last saw that all replicas had recovered. */
  recoveredAt?: number | undefined;
  /** The nodes that a run is stopping or starting, has stopped, or has brought back just now. */
  busy: ReadonlySet<string>;
  /** The nodes that were stopped on purpose. */
  stopped: ReadonlySet<string>;
}

/** After Deck's clock was set back, a time in the future would outrank every newer result. */
export function withCredibleTimes(all: Observations): Observations {
  const { now, replicaCheck, recoveredAt, boots } = all;
  const past = (times: Map<string, number> | undefined): Map<string, number> =>
    new Map([...(times ?? [])].filter(([, at]) => credible(at, now) > 0));
  return {
    ...all,
    boots: boots.filter(({ at }) => credible(at, now) > 0),
    startedAt: past(all.startedAt),
    absentSince: past(all.absentSince),
    recoveredAt: credible(recoveredAt, now),
    replicaCheck: replicaCheck && { ...replicaCheck, at: credible(replicaCheck.at, now) },
  };
}

/** Returns a result unless a run has succeeded since, which may have been the repair. */
export const unlessRepaired = <T extends { at: number }>(
  result: T | undefined,
  { lastRun }: Stored,
): T | undefined => (result && lastRun?.succeeded && result.at < lastRun.endedAt ? undefined : result);
