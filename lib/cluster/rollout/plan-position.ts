import { NodeArgs } from '@/lib/cluster/records/node';
import type { PreflightContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';

/** Returns the steps before the one that is being checked. */
export function stepsBefore({ plan, step }: PreflightContext): PlanStep[] {
  const steps = planSteps(plan);
  const at = steps.findIndex(({ key }) => key === step.key);
  return steps.slice(0, Math.max(0, at));
}

/** Returns the nodes that these steps stop and do not start again. */
export function stoppedBy(steps: PlanStep[]): string[] {
  const stopped = new Set<string>();
  for (const { stops, starts } of steps.map(effectsOf)) {
    for (const alias of stops) stopped.add(alias);
    for (const alias of starts) stopped.delete(alias);
  }
  return [...stopped];
}

/** True if all these nodes are down together at some point of the plan. */
export function stopsAll({ plan }: PreflightContext, aliases: string[]): boolean {
  const up = new Set(aliases);
  return planSteps(plan).some((step) => {
    const { stops, starts } = effectsOf(step);
    for (const alias of stops) up.delete(alias);
    for (const alias of starts) up.add(alias);
    return aliases.length > 0 && up.size === 0;
  });
}

/** Returns the nodes in the arguments of steps that stop or start some. */
export const nodesOfSteps = (steps: PlanStep[]): NodeArgs[] =>
  steps
    .flatMap(({ args }) => [args.node, ...(Array.isArray(args.nodes) ? args.nodes : [])])
    .flatMap((node) => NodeArgs.safeParse(node).data ?? []);
