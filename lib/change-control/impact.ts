import type { Impact } from '@/lib/runs/action';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { declaredImpact, effectsOf } from '@/lib/runs/registry';

/** A step that stops, adds or holds nodes is disruptive, whatever its action declares. */
function stepImpact(step: PlanStep): Impact {
  const { stops, joins, holds } = effectsOf(step);
  return stops.length > 0 || joins.length > 0 || holds ? 'disruptive' : declaredImpact(step);
}

/** Returns the highest impact of a plan's steps. */
export function impactOf(plan: Pick<Plan, 'stages'>): Impact {
  const impacts = new Set(planSteps(plan).map(stepImpact));
  if (impacts.has('disruptive')) return 'disruptive';
  return impacts.has('change') ? 'change' : 'routine';
}
