// The answers that follow from a cluster's state. The console, the API and the command line show them.
import type { Remedy, Text } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { Answer, OperationRequest } from './types';

/** `partial` means that it works for only some partitions. */
export type Availability = Answer | 'partial';

/** How many more hosts can fail, whichever they are. Null if unknown, or if it has already happened. */
export interface Tolerance {
  writes: number | null;
  reads: number | null;
  /** Before a replica's last copy or the controllers' majority is gone, if the hosts never return. */
  data: number | null;
}

export interface Service {
  reads: Availability;
  writes: Availability;
  tolerance: Tolerance;
}

/** What clients experience. Unlike `Service`, it stays the same between the failures of an unstable cluster. */
export interface Effect {
  kind: 'outage' | 'intermittent' | 'unknown' | 'redundancy-lost' | 'none';
  /** `partial` also stands for "at times". */
  reads: Availability;
  writes: Availability;
  headline: Text;
}

export type Cause =
  | 'host-unreachable'
  | 'host-lost'
  /** Deck does not reach it, but its peers do, or at least get its heartbeats. */
  | 'host-hidden'
  /** Its nodes run, but its peers do not reach them. */
  | 'host-cut-off'
  | 'host-without-ssh'
  | 'host-rebooted'
  | 'host-emptied'
  | 'host-unwritable'
  | 'host-skipped'
  /** It runs nodes on hosts that Deck does not list for it. */
  | 'hosts-changed'
  | 'maintenance'
  | 'node-down'
  | 'node-unresponsive'
  | 'node-crashing'
  /** Nodes, whole hosts, the leadership or Deck's test queries fail again and again. */
  | 'node-unstable'
  | 'node-slow'
  | 'node-stopped'
  | 'node-held'
  | 'node-starting'
  | 'no-leader'
  | 'replicas-missing'
  | 'queries-failing'
  | 'queries-stalled'
  | 'volumes-full'
  | 'unfinished';

/** What only a person can do. */
export type Task =
  | 'bring-host-back'
  | 'restore-access'
  | 'restore-ssh'
  | 'accept-host-key'
  | 'repair-network'
  | 'change-address'
  | 'repair-disk'
  | 'finish-restore'
  | 'repair-node'
  /** Of repeated failures, or of slowness. */
  | 'find-cause'
  | 'repair-replicas'
  | 'add-host'
  | 'deploy-cluster'
  | 'preserve-files'
  | 'switch-clients'
  | 'repair-deck'
  | 'resolve-blocker';

/** Stands between the user and a step that the cluster's state allows. */
export interface Obstacle {
  kind: 'freeze' | 'approval' | 'role';
  message: Text;
  /** A freeze that should be overridden, because reads or writes fail. */
  isUrgent?: true;
}

export type StepAction =
  /** `clusterId` is set only if it runs on another cluster. */
  | ({ kind: 'operation'; clusterId?: string } & OperationRequest)
  | { kind: 'run'; action: 'resume' | 'pause' | 'cancel'; runId: string }
  | { kind: 'task'; task: Task; hosts: string[]; nodes?: string[]; href?: string }
  | { kind: 'wait'; runId?: string };

export type Step = StepAction & {
  /** Short enough for a button. */
  label: Text;
  /** What it achieves, and for a task how to do it. */
  why: Remedy;
  obstacles?: Obstacle[];
};

/** `otherwise` is for a user who cannot take the step, such as when a host will never return. */
export type NextStep = Step & { otherwise?: Step };

/** One cause, with everything that follows from it. */
export interface Incident {
  /** The same for as long as the incident lasts. */
  key: string;
  cause: Cause;
  level: 'critical' | 'warning' | 'info';
  /** Has no time in it, because readers differ in their time zone. */
  title: Text;
  since?: number;
  hosts: string[];
  nodes: string[];
  consequences: Text[];
}

export interface Answers {
  service: Service;
  effect: Effect;
  /** One sentence that says what works. */
  headline: Text;
  /** Worst first. */
  incidents: Incident[];
  /** Null if there is nothing to do. */
  nextStep: NextStep | null;
}

/** What the advice may draw on, beyond the cluster itself. */
export interface Resources {
  /** Usable hosts that belong to no cluster. */
  spareHosts: { id: string; address: string; name?: string }[];
  /** The cluster's spec, from which a lost host's replacement is worked out. Needed once a host is declared lost. */
  spec?: ClusterSpec;
  /** The newest table backup that can be read without the lost hosts, and how to restore it now. */
  restorePoint?: {
    id: string;
    takenAt: number;
    /** The next `table-restore`, or the `offsite-fetch` that comes before it. */
    restore?: OperationRequest & { clusterId?: string };
    /** The name of the cluster that it restores into. */
    targetName?: string;
    /** A run on that cluster which must end first. */
    runId?: string;
    /** The cluster that has taken the place of this one. */
    restoredInto?: { clusterId: string; name: string };
  };
  /** The time of the newest metadata backup that can be read without the lost hosts. */
  metadataBackupAt?: number;
  /** The directories of the surviving hosts that DolphinDB's support would need. */
  preserve?: { host: string; paths: string[] }[];
  /** Removes chunks without any replica from the metadata. It comes after their restore. */
  forgetChunks?: OperationRequest;
}
