import type { z } from 'zod';
import type { CannotTell, CheckName } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { Plan, PlanStep } from './plan';
import type { StepProgress } from './view';

/** What a step would do, for the dry run and the downloadable script. Never contains a secret. */
export interface StepPreview {
  /** Shell commands in order, as they run on the host. */
  commands: string[];
  /** Files that will be written, compared in the dry run with what is on the host now. */
  files?: { path: string; content: string; mode?: number }[];
}

export interface ActionContext {
  runId: string;
  clusterId: string;
  step: PlanStep;
  /** Aborted by cancel, by the step's deadline and at shutdown. */
  signal: AbortSignal;
  /** Adds a Deck message or a program's output to the run's log. It is redacted before it is stored. */
  log(text: string | Text, stream?: 'out' | 'err' | 'info'): void;
  /** Shows progress in the step's own units without storing a line for each change. */
  progress(
    done: number,
    total: number,
    unit: StepProgress['unit'],
    partitions?: StepProgress['partitions'],
  ): void;
  /** The run's one connection to this host; throws the SSH errors of lib/protocols/ssh. */
  connect(hostId: string): Promise<HostConnection>;
  /** Absent outside a run. Call it through `skippable`. */
  runWait?: WaitRunner | undefined;
  /** In a step that stops nodes: repeats the engine's last check, unless that is only moments old. Throws to prevent the stop. */
  confirmStop?(): Promise<void>;
  /** Closes that connection and reads the host's login again. Absent outside a run. */
  reconnect?(hostId: string): Promise<void>;
}

/** A wait or check that relies on server behaviour listed in docs/assumptions.md. */
export interface Wait {
  /** Tells the waits of one step apart. */
  name: string;
  /** Several steps repeat this wait, and one confirmation covers them. `name` must then be unique in the run. */
  spansSteps?: boolean;
  /** Completes "Deck is waiting for …" and "Deck 正在等待：…". */
  what: Text;
  /** What can go wrong if the run continues without it. */
  risk: Text;
  /** A waiver of one of these passes the wait, if its work throws that check's "cannot tell". Never name one before a deletion. */
  checks?: CheckName[];
}

/** Reports what a wait has just observed. A line that the wait logs counts too. */
export type Saw = (seen: Text | string | CannotTell) => void;

export type WaitRunner = <C extends ActionContext, T>(
  ctx: C,
  wait: Wait,
  work: (ctx: C, saw: Saw) => Promise<T>,
) => Promise<T | 'wait-skipped'>;

/** A step running on one host. A lost connection is not reopened, because earlier observations may be stale. */
export interface HostContext extends ActionContext {
  conn: HostConnection;
}

/** A file or directory whose content a step replaces. */
export interface Put {
  /** Defaults to the step's own host. */
  hostId?: string;
  /** May end in a pattern of file names. */
  path: string;
  /** The new content, if the plan has it. */
  text?: string;
  /** Where the new content is on the host. `<run>` stands for the run's id. If nothing is there, the content stays. */
  from?: string;
}

/** A copy of DolphinDB's accounts: a metadata backup, an export earlier in the same run, or a restore point. */
export type OlderAccounts =
  | { from: 'metadata'; id: string }
  | { from: 'export' }
  | { from: 'point'; point: { id: string; hostId: string; path: string } };

/** What a step does to the cluster. Nodes are named by alias. */
export interface Effects {
  stops?: string[];
  starts?: string[];
  /** Started nodes that the step waits for. If it does not finish, a resume checks their start again. */
  awaits?: string[];
  /** The step opens a round of a rolling operation, so the nodes of earlier rounds are back. */
  gates?: boolean;
  /** The step keeps services from starting nodes, so the preflight check must come before it. */
  holds?: boolean;
  /** The step replaces the binaries of the installations in these directories. */
  replaces?: string[];
  /** The installations in these directories were lost, and are whole again after the step. */
  reinstalls?: string[];
  /** After the step, the hosts no longer have the cluster's files. */
  clears?: boolean;
  /** The step creates the user that Deck works as on its host. */
  addsUser?: boolean;
  /** The user that the nodes on the step's host run as afterwards. */
  user?: string;
  /** Whether these nodes' services start them at boot afterwards. */
  services?: { alias: string; atBoot: boolean }[];
  /** The DolphinDB version that all nodes run afterwards. */
  version?: string;
  /** The step copies or moves replicas to where the configuration puts them. */
  replicates?: boolean;
  /** The plugins, modules and scripts that the step overwrites, for the installation in `dir`. */
  installs?: { dir: string; path: string }[];
  /** The step puts older metadata or configuration back in force. */
  rewinds?: boolean;
  /** The accounts that the step puts in force, other than by rewinding. */
  accounts?: OlderAccounts[];
  /** What the step replaces of the config files, licences and data that nodes read when they start. */
  puts?: Put[];
  /** Directories on the step's host whose files it takes to another path. */
  moves?: { from: string; to: string }[];
  /** The config files that the step saves in the Raft group. */
  saves?: { key: string; text: string }[];
  /** The controllers rewrite their cluster.cfg and cluster.nodes from their own state. */
  resaves?: boolean;
  /** Controllers and agents whose container the step removes, after its data was moved to the host. */
  empties?: string[];
  /** Nodes that join the cluster without being started. */
  joins?: string[];
  /** After this step the change is in force and in Deck's records. */
  commits?: boolean;
}

/** What a step requires of a host. */
export interface Needs {
  /** Defaults to the step's own host. */
  hostId?: string;
  root?: boolean;
  /** Commands that must be on the PATH. */
  programs?: string[];
  /** Directories that the login must be able to write to, or to create. */
  writable?: string[];
  /** Bytes that the step adds below a directory. */
  space?: { dir: string; bytes: number }[];
}

/** What a preflight check may use. In a review there is no run yet, and `runId` is empty. */
export type PreflightContext = ActionContext & { plan: Plan };

/**
 * How change control treats a step. A `routine` step only reads, waits, copies or starts nodes, and is never held
 * back. A `change` does not disturb clients, but needs approval. A `disruptive` step is also blocked by a freeze.
 */
export type Impact = 'routine' | 'change' | 'disruptive';

/** What it takes to plan or read a step. `Input` is the type of its stored arguments, `A` that of the parsed ones. */
export interface StepType<A, Input = A> {
  /** Stored in plans, so it must never change. */
  name: string;
  args: z.ZodType<A, Input>;
}

/** One kind of step. `check` reports whether it is already done; `apply` does it and verifies the result. */
export interface Action<A, Input = A, Context = ActionContext> extends StepType<A, Input> {
  impact: Impact;
  /** Returns whether the step deletes users' data, so that only an administrator may review, start, approve or resume its plan. */
  needsAdministrator?(args: A): boolean;
  /**
   * For work that grows with the data, and loses nothing if it is cut short. A pause interrupts it once it has run for
   * this long. A plan with such a step counts as long, so nodes can be started beside it.
   */
  pausableAfterMs?: number;
  /** The engine may repeat it after a short loss of the network. Routine and pausable steps need not say so. */
  isRepeatable?: true;
  /** Its result goes out of date. A resume repeats it and the steps after it, unless the run has stopped or started a node since. */
  expires?: true;
  /** For arguments that hold the time of the plan: returns them with this time, when a resumed run starts over. */
  withPlanTime?(args: Input, time: string): Input;
  describe(args: A, step: PlanStep): StepPreview;
  effects?(args: A): Effects;
  /** Checked in the review, and again before the run's first stop. */
  needs?(args: A): Needs[];
  /** Checks what `needs` cannot express, at the same two moments. Changes nothing; an error blocks the run. */
  preflight?(ctx: PreflightContext, args: A): Promise<Finding[]>;
  /** Repeats a part of the review when a run is resumed before this step. Changes nothing; an error blocks the resume. */
  beforeResume?(ctx: PreflightContext, args: A): Promise<Finding[]>;
  /** Once this step is done, repeats its check just before each later step (`ctx.step`) that stops nodes. Throws to prevent the stop. */
  beforeStop?(ctx: ActionContext, args: A, own: PlanStep): Promise<void>;
  /** Read-only. Returns `done` to skip or `needed` to apply. Throws AppError if the host is in a state that must not be touched. */
  check?(ctx: Context, args: A): Promise<'done' | 'needed'>;
  /** Waits until the step's nodes may stop. Changes nothing. The engine then checks the cluster once more, and calls `apply`. */
  awaitStop?(ctx: ActionContext, args: A): Promise<void>;
  apply(ctx: Context, args: A): Promise<void>;
}
