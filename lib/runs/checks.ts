// Lists the safety checks that a run makes between its steps, without running them.
import type { Text } from '@/lib/core/text';
import { type Check, checksAfter, checksAtStop, checksBefore } from './hooks';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';
import { effectsOf } from './registry';
import { hooksFor } from './rules';

export const isStopStep = (step: PlanStep): boolean => effectsOf(step).stops.length > 0;

/** The preflight check is repeated before the first such step that has work to do. */
export const needsPreflight = (step: PlanStep): boolean => isStopStep(step) || effectsOf(step).holds;

// The engine's own checks, which `RunWatch` makes.
const PREFLIGHT: Text = { en: 'The hosts still pass the preflight check.', zh: '主机仍能通过预检。' };
const NONE_LOST: Text = { en: 'No other node has gone down.', zh: '没有其他节点意外停止。' };
const OUTCOME: Text = {
  en: 'The nodes are running or stopped as planned.',
  zh: '各节点均按计划运行或停止。',
};

const REPEATED: Text = { en: 'As for the same step above.', zh: '与上方同类步骤相同。' };

export interface PlanChecks {
  /** By the key of the step that they precede. Checks that recur in a stage are written out only once. */
  before: Map<string, Text[]>;
  after: Text[];
}

const titlesOf = (checks: Check<unknown>[]): Text[] => checks.flatMap(({ title }) => title ?? []);

/** Returns the checks of a new run in order. `isDone` tells which steps would find their work done. */
export function checksOf(plan: Plan, isDone: (stepKey: string) => boolean): PlanChecks {
  const hooks = hooksFor(
    plan,
    () => false,
    () => false,
  );
  const steps = planSteps(plan);
  const firstStop = steps.find((step) => needsPreflight(step) && !isDone(step.key));
  const made = new Set<Check>();
  const before = new Map<string, Text[]>();
  for (const stage of plan.stages) {
    const listed = new Set<string>();
    for (const step of stage.steps) {
      const due = checksBefore(hooks, step).filter((check) => !made.has(check));
      for (const check of due) made.add(check);
      const stops = isStopStep(step) && !isDone(step.key);
      const titles = [
        ...titlesOf(due),
        ...(step === firstStop ? [PREFLIGHT] : []),
        ...(stops ? [...titlesOf(checksAtStop(hooks, step)), NONE_LOST] : []),
      ];
      const fresh = titles.filter(({ en }) => !listed.has(en));
      for (const { en } of fresh) listed.add(en);
      before.set(step.key, fresh.length < titles.length ? [REPEATED, ...fresh] : fresh);
    }
  }
  const movesNodes = steps.some((step) => isStopStep(step) || effectsOf(step).starts.length > 0);
  return { before, after: [...titlesOf(checksAfter(hooks)), ...(movesNodes ? [OUTCOME] : [])] };
}
