import { refusalOf } from '@/lib/core/errors/errors';
import { withWaivers } from '@/lib/core/findings/cannot-tell-findings';
import { isAccepted } from '@/lib/core/findings/consent';
import { type Finding, forbids, isQuestion } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import { acceptedFor } from './accepted';
import type { ActionContext } from './action';
import type { RunHooks, RunHooksFactory } from './hooks';
import type { Plan, PlanStep } from './plan';
import type { ReviewContext } from './review-context';
import { waiversOfRun } from './waivers';

/** What a rule reviews. Before the first attempt there is no run yet, and `runId` is empty. */
export interface RuleContext extends ActionContext {
  plan: Plan;
  /** The steps that have yet to run, in order. */
  pending: PlanStep[];
  /** Absent for a resume. */
  context?: ReviewContext | undefined;
}

/** A check that follows from the effects of any plan. It is not part of the plan, so it also covers stored runs and approvals. */
export interface SafetyRule {
  name: string;
  /** Returns the hazards of a new or resumed run. Changes nothing on the cluster. */
  review?(ctx: RuleContext): Promise<Finding[]>;
  /** If a hook halts the run for a hazard, `review` must report it while it lasts, so that a resume can confirm it. */
  hooks?: RunHooksFactory;
}

const rules = (): Map<string, SafetyRule> => singleton('run-rules', () => new Map<string, SafetyRule>());

export function registerRule(rule: SafetyRule): void {
  rules().set(rule.name, rule);
}

export async function ruleFindings(ctx: RuleContext): Promise<Finding[]> {
  return (await Promise.all([...rules().values()].map((rule) => rule.review?.(ctx) ?? []))).flat();
}

export const hooksFor = (...attempt: Parameters<RunHooksFactory>): RunHooks[] =>
  [...rules().values()].flatMap((rule) => rule.hooks?.(...attempt) ?? []);

/** Returns the blockers, and the hazards that are not accepted for this run. */
export async function openFindings(runId: string, findings: Finding[]): Promise<Finding[]> {
  if (findings.length === 0) return [];
  const accepted = await acceptedFor(runId);
  const asked = findings.some(({ check }) => check)
    ? withWaivers(findings, await waiversOfRun(runId))
    : findings;
  return asked.filter((each) => forbids(each) || (isQuestion(each) && !isAccepted(each, accepted)));
}

/** Halts a run with the first of its open findings. */
export async function requireAccepted(runId: string, findings: Finding[]): Promise<void> {
  const open = await openFindings(runId, findings);
  if (open.length > 0) throw refusalOf(open);
}
