// What an operation declares.

import type { z } from 'zod';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { SshMove } from '@/lib/cluster/rollout/node-change-args';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import type { RunDeclaration } from '@/lib/runs/declaration';
import type { PlanSummary } from '@/lib/runs/outline-view';
import type { PlanStage } from '@/lib/runs/plan';
import type { ReviewContext } from '@/lib/runs/review-context';
import type { NextConfig } from '@/lib/safety/work-review/later-starts';
import type { OperationName } from '@/lib/state/operation-table';
import type { ClusterState } from '@/lib/state/types';
import type { PlannedConfig } from './review/planned-config';

/** Fields common to every input. */
export type Asked = { clusterId: string };

/** All inputs of an operation. Its pure functions get nothing else, so the same case always produces the same plan. */
export interface Case<I, F> {
  /** The id of the row created with the run, such as a backup. */
  id: string;
  /**
   * ISO time, from the steady clock, at which the facts were gathered. Only a process started later counts as
   * restarted.
   */
  at: string;
  cluster: ResolvedCluster;
  /** As the hosts showed it at the start of the review. */
  state: ClusterState;
  input: I;
  facts: F;
}

/** The hosts whose SSH address changes with the run, and the findings about them. */
export interface Located {
  moves: SshMove[];
  findings: Finding[];
}

/** Further findings, and stages that run before the operation's own. */
export interface Prerequisites {
  findings: Finding[];
  stages: PlanStage[];
}

/**
 * An operation on a cluster. `I` is the input, `F` the gathered facts, and `S` what is shown beside the findings
 * and plan.
 */
export interface Operation<I extends Asked, F, S = undefined> extends RunDeclaration {
  /** Its row in the operation table, if that is not `kind`. */
  name?: OperationName;
  /** For the API reference, the manual and `deck run NAME --help`. `notes` explains the input's fields. */
  help: { summary: Text; notes?: string };
  /** A typical input, without the cluster. Words in capitals stand for ids. A test parses it. */
  example: { [Field in keyof I]?: unknown };
  input: z.ZodType<I>;
  title(opCase: Case<I, F>): Text;
  /** Finds the hosts that have another SSH address, before anything else contacts them. Read-only. */
  locate?(cluster: ResolvedCluster, input: I): Promise<Located>;
  /** Queries the cluster, hosts and database. Read-only. A failure to respond is recorded as a fact, not thrown. */
  gatherFacts(cluster: ResolvedCluster, input: I, context: ReviewContext, located?: Located): Promise<F>;
  /** Returns blockers, findings to confirm, and notes. Pure. */
  validate(opCase: Case<I, F>): Finding[];
  /** Returns the stages, assuming that every confirmation is given. Pure. */
  plan(opCase: Case<I, F>): PlanStage[];
  /** Returns what must be settled before a plan that is not empty, such as the rehearsal of backups. Read-only. */
  prerequisites?(opCase: Case<I, F>): Promise<Prerequisites> | undefined;
  /** Returns the config files that restarted nodes will read, if the run changes them. Pure. */
  nextConfig?(opCase: Case<I, F>): NextConfig;
  /** Returns the layout and the config files that the run leaves, if its steps do not tell. Pure. */
  leaves?(opCase: Case<I, F>): PlannedConfig | undefined;
  /** Returns whether the user chose to stop the service. Otherwise an outage needs the cluster's name, or is a hazard beside a fault. Pure. */
  asksForOutage?(opCase: Case<I, F>): boolean;
  /** Returns the lines of the summary that the input makes more exact than the plan does. Pure. */
  summary?(opCase: Case<I, F>, findings: Finding[]): Partial<PlanSummary>;
  /** Its input runs as shell commands on hosts, so it needs the Deck-wide role that adding a host needs. */
  shellAccess?: true;
  /** It finds out itself which hosts Deck can sign in to, so it may use one that was only monitored. */
  checksLogins?: true;
  /** Returns whether the run turns a draft into a deployed cluster. Pure. */
  complete?(opCase: Case<I, F>): boolean;
  /** Returns the data for the operation-specific part of the dialog. Pure. */
  show?(opCase: Case<I, F>): S;
  /** Stores rows in the transaction that creates the run. */
  record?(tx: Tx, opCase: Case<I, F>, run: { id: string; actor: Actor }): Promise<void>;
}
