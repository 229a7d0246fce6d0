import { singleton } from '@/lib/core/singleton';
import type { RunKind } from '@/lib/state/operation-table';
import type { Plan } from './plan';
import type { RunError } from './view';

export type Presenter = (error: RunError) => RunError;

/** What a run does to its cluster: nothing, only start and stop nodes, only replace plugins and scripts, or change it. */
export type RunEffect = 'none' | 'start-stop' | 'files' | 'change';

/** How the runs of one operation relate to other runs of their cluster. */
export interface RunPolicy {
  effect: RunEffect;
  /** An interrupted run can be resumed while all newer runs have one of these effects. */
  resumeAfter: readonly Exclude<RunEffect, 'change'>[];
  /** Returns whether this plan leaves an older run's plan valid, although its effect would not. */
  spares?(own: Plan, older: Plan): boolean;
  /** The operation has a record of its own, which says what is left of a stopped run and how to give it up. */
  hasOwnRecord?: true;
  /** The role needed to review, start, approve and resume a run. Defaults to operator. */
  role?: 'administrator';
  /** Fits the stored errors of its runs to the cluster's present state, whenever they are shown. */
  presenter?: (clusterId: string) => Promise<Presenter>;
}

/** For a stored run whose kind this version does not know. */
const STRICTEST: RunPolicy = { effect: 'change', resumeAfter: [] };

const policies = () => singleton('run-policies', () => new Map<string, RunPolicy>());

export function registerPolicy(kind: RunKind, policy: RunPolicy): void {
  policies().set(kind, policy);
}

export function policyOf(kind: string): RunPolicy {
  return policies().get(kind) ?? STRICTEST;
}

/** Returns the kinds whose runs have one of these effects. */
export function kindsWith(effects: readonly RunEffect[]): string[] {
  return [...policies()].filter(([, { effect }]) => effects.includes(effect)).map(([kind]) => kind);
}

/** Returns the kinds of newer runs after which a run of this kind can still be resumed. */
export const resumableAfter = (kind: string): string[] => kindsWith(policyOf(kind).resumeAfter);
