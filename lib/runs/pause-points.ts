// Where a run can be paused. Pure.
import { footprintBefore, footprintOf, isPausable, type StepState, takesDown } from './footprint';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';
import { effectsOf, traitsOf } from './registry';
import { isDone } from './transitions';

/**
 * Returns whether a run may be paused or cancelled after the stage with this index: the plan allows it there, and
 * no later step has ever started.
 */
export function isBoundary({ stages }: Plan, at: number, hasBegun: (stepKey: string) => boolean): boolean {
  const later = stages.slice(at + 1).flatMap(({ steps }) => steps);
  return stages[at]?.pauseAfter === true && later.length > 0 && !later.some(({ key }) => hasBegun(key));
}

/** Returns whether a run has a pause boundary ahead. */
export function hasBoundaryAhead(plan: Plan, hasBegun: (stepKey: string) => boolean): boolean {
  return plan.stages.some((_, at) => isBoundary(plan, at, hasBegun));
}

/** Returns whether a step is a round's gate, or the first of some that stop nodes. */
export function opensDowntime(plan: Plan, step: PlanStep): boolean {
  const steps = planSteps(plan);
  const previous = steps[steps.indexOf(step) - 1];
  return effectsOf(step).gates || (takesDown(step) && !(previous && takesDown(previous)));
}

export const pausesAtOnce = (step: PlanStep): boolean => traitsOf(step).pausableAfterMs === 0;

/** Returns the time from which a pause would interrupt the steps that are running, or undefined if it would not. */
export function interruptibleFrom(plan: Plan, states: StepState[]): number | undefined {
  const steps = new Map(planSteps(plan).map((step) => [step.key, step]));
  const times = states
    .filter(({ status }) => status === 'running')
    .map(({ key, startedAt }) => {
      const step = steps.get(key);
      return step && isPausable(step)
        ? (startedAt?.getTime() ?? 0) + (traitsOf(step).pausableAfterMs ?? 0)
        : NaN;
    });
  const from = Math.max(...times);
  return Number.isFinite(from) && footprintOf(plan, states).isSteady ? from : undefined;
}

/** Returns whether a request to pause can still take effect. */
export function canPause(plan: Plan, states: StepState[], now: number): boolean {
  const byKey = new Map(states.map((state) => [state.key, state]));
  const isAhead = ({ key }: PlanStep): boolean => !isDone(byKey.get(key)?.status ?? 'pending');
  return (
    hasBoundaryAhead(plan, (key) => (byKey.get(key)?.attempt ?? 0) > 0) ||
    (interruptibleFrom(plan, states) ?? Infinity) <= now ||
    planSteps(plan).some(
      (step) => pausesAtOnce(step) && isAhead(step) && footprintBefore(plan, step).isSteady,
    )
  );
}
