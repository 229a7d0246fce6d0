// What an operation declares about its runs. A stored run has only its kind, so this is looked up by kind.
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import type { Family, RunKind } from '@/lib/state/operation-table';
import type { Action } from './action';
import type { PlanSummary } from './outline-view';
import { type RunPolicy, registerPolicy } from './policy';
import type { DescribeResult, RunResult } from './result';

/** What clients notice of a run that stops no node. */
export interface ClientEffect {
  /** `writes` if it blocks writes. */
  impact: 'some' | 'writes';
  text: Text;
}

export interface RunDeclaration {
  kind: RunKind;
  policy: RunPolicy;
  /** What a run changes, and how to undo it. Its review opens with them. */
  outcome: Pick<PlanSummary, 'changes' | 'back'>;
  /** `from-plan` if clients notice only the nodes that it stops and the replicas that it copies, which the review finds in the plan. */
  clientEffect: ClientEffect | 'from-plan';
  /** What every run that succeeded says. `describe` adds what one run has stored. */
  result: RunResult & { describe?: DescribeResult };
  /** Selects the checks of the features that a cluster uses. `none` if it changes no node, metadata or table. */
  family: Family | 'none';
  /** The actions that it adds to the engine. Keep one here for as long as a stored run may name it. */
  actions?: readonly Action<unknown>[];
}

const declarations = () => singleton('run-declarations', () => new Map<string, RunDeclaration>());

export function registerDeclaration(declaration: RunDeclaration): void {
  declarations().set(declaration.kind, declaration);
  registerPolicy(declaration.kind, declaration.policy);
}

/** Returns undefined for a stored run whose kind this version does not know. */
export const declarationOf = (kind: string): RunDeclaration | undefined => declarations().get(kind);

/** Returns the fields for an operation that creates runs of another's kind. */
export function sameRunsAs({
  kind,
  policy,
  outcome,
  clientEffect,
  result,
  family,
}: RunDeclaration): RunDeclaration {
  return { kind, policy, outcome, clientEffect, result, family };
}
