import type { Plan, PlanStep } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';

/** The effect of a plan on the nodes that it stops or starts. */
export interface PlannedNodes {
  /** Nodes that the plan leaves stopped and whose stop has begun. */
  stopped: string[];
  /** Nodes that the plan leaves running. */
  started: string[];
}

/** Returns the nodes that a step touches, each with whether it should be running afterwards. */
function touchedBy(step: PlanStep): [alias: string, starts: boolean][] {
  const { stops, starts, joins } = effectsOf(step);
  const up = [...starts, ...joins];
  return [...new Set([...stops, ...up])].map((alias) => [alias, up.includes(alias)]);
}

/**
 * Returns the nodes that a plan stops or starts, and their intended state. The last step that touches a node
 * decides, so after a restart that failed halfway the node should be running. `begun` returns whether a step has
 * started.
 */
export function plannedNodes(plan: Plan, begun: (stepKey: string) => boolean): PlannedNodes {
  const last = new Map<string, { up: boolean; begun: boolean }>();
  const steps = plan.stages.flatMap((stage) => stage.steps);
  for (const step of steps) {
    for (const [alias, up] of touchedBy(step)) last.set(alias, { up, begun: begun(step.key) });
  }
  const all = [...last];
  return {
    stopped: all.filter(([, end]) => !end.up && end.begun).map(([alias]) => alias),
    started: all.filter(([, end]) => end.up).map(([alias]) => alias),
  };
}

/** Returns, for each node, the last step that stops or starts it, among the steps that have begun. */
export function lastSteps(
  plan: Plan,
  begun: (stepKey: string) => boolean,
): Map<string, { key: string; starts: boolean }> {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  return new Map(
    steps
      .filter(({ key }) => begun(key))
      .flatMap((step) =>
        touchedBy(step).map(([alias, starts]) => [alias, { key: step.key, starts }] as const),
      ),
  );
}

/** Returns the steps of a plan that stop nodes, with the nodes' aliases. */
export function stoppingSteps(plan: Plan): { key: string; aliases: string[] }[] {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  return steps
    .map((step) => ({ key: step.key, aliases: effectsOf(step).stops }))
    .filter(({ aliases }) => aliases.length > 0);
}
