import type { Plan } from './plan';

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
