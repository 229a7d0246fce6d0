import type { CheckName } from '@/lib/core/findings/cannot-tell';
import type { Remedy, Text } from '@/lib/core/text';
import type { RunKind } from '@/lib/state/operation-table';

export const runStatuses = [
  'queued',
  'running',
  'cancelling',
  'paused',
  'succeeded',
  'failed',
  'cancelled',
  'interrupted',
] as const;
export type RunStatus = (typeof runStatuses)[number];
export type StepStatus =
  | 'pending'
  | 'running'
  | 'succeeded'
  | 'skipped'
  | 'failed'
  | 'cancelled'
  | 'interrupted';

/** An error as stored with a run or step; secrets are masked. */
export interface RunError {
  code: string;
  text: Text;
  seen?: string;
  remedy?: Remedy;
  /** See `ErrorFacts`. */
  startCause?: string;
}

/** Progress of a running step in its own units. */
export interface StepProgress {
  done: number;
  /** 0 if it is not known. */
  total: number;
  unit: 'bytes' | 'nodes' | 'files' | 'chunks' | 'steps';
  /** For a copy that counts partitions as well as bytes. */
  partitions?: { done: number; total: number };
  /** Units per second since this count started; absent in its first second. */
  rate?: number;
  /** How long the rest of this count takes at that speed. */
  remainingMs?: number;
}

/** One cell of the run page. All times are ISO 8601 in UTC. */
export interface StepView {
  key: string;
  title: Text;
  hostId?: string;
  host?: string;
  status: StepStatus;
  attempt: number;
  timeoutMs: number;
  startedAt?: string;
  endedAt?: string;
  error?: RunError;
  /** When a running step last had output or progress. The page shows how long it has been silent. */
  lastOutputAt?: string;
  progress?: StepProgress;
}

export interface StageView {
  key: string;
  title: Text;
  parallelism: number;
  steps: StepView[];
}

/** A run without its steps, for lists. */
export interface RunSummary {
  id: string;
  kind: RunKind;
  title: Text;
  clusterId: string;
  clusterName: string;
  status: RunStatus;
  attempt: number;
  requestedBy: string;
  cancelRequestedBy?: string;
  createdAt: string;
  startedAt?: string;
  endedAt?: string;
  /** How long it stood paused or stopped between those two times. */
  stoppedMs?: number;
  /** Why the run failed, or why Deck paused it. */
  error?: RunError;
  /** What still needs attention after a run that succeeded. */
  warning?: RunError;
  /** Steps that are done (succeeded or skipped as already done), and all steps. */
  done: number;
  total: number;
}

/** A request to pause or cancel a run at its next boundary. */
export type PauseRequest = 'pause' | 'cancel';

/** A wait that an administrator can skip, or has skipped. */
export interface WaitView {
  id: string;
  state: 'waiting' | 'failed' | 'skipped';
  what: Text;
  risk: Text;
  seen?: Text | undefined;
  since: string;
  /** Absent for a skip that a waiver made. */
  skippedBy?: string | undefined;
  /** The check that cannot tell, if a waiver would pass the wait. */
  check?: CheckName | undefined;
}

export interface RunView extends RunSummary {
  stages: StageView[];
  /** What a run that stopped partway has and has not done. */
  changes?: Text;
  waits?: WaitView[];
  /** A pause or cancel request that waits for the run's next boundary. `by` is who requested it. */
  wish?: { wish: PauseRequest; by: string };
  /** A request to pause can still take effect. */
  canWish: boolean;
  canCancel: boolean;
  canResume: boolean;
  canAbandon: boolean;
  /** The server's time when this view was built. Ages are measured against it, not the browser's clock. */
  serverTime: string;
}

export interface LogLine {
  seq: number;
  stepKey?: string;
  stream: 'out' | 'err' | 'info';
  text: string;
  /** The Chinese text, for Deck's own messages. */
  zh?: string;
  at: string;
}

/** One line of a file diff: unchanged, added, removed, or a marker for omitted lines. */
export interface DiffLine {
  op: 'same' | 'add' | 'remove' | 'skip';
  text: string;
}

/** A file that a step writes, compared with what is on the host now. */
export interface FileDiff {
  path: string;
  mode?: number;
  state: 'new' | 'same' | 'changed' | 'unknown';
  lines: DiffLine[];
  /** Why it could not be compared. */
  error?: RunError;
}

/** What one step would do now: nothing, its commands, or nothing because the host is in a state that must not be touched. */
export interface StepDryRun {
  key: string;
  stageKey: string;
  title: Text;
  hostId?: string;
  host?: string;
  state: 'done' | 'needed' | 'refused' | 'unknown';
  why?: RunError;
  commands: string[];
  files: FileDiff[];
}

export interface PlanDryRun {
  /** Each has the safety checks that a run makes before it. */
  steps: (StepDryRun & { checks: Text[] })[];
  /** The safety checks after the last step. */
  finalChecks: Text[];
}
