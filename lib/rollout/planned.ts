import type { Plan, PlanStep } from '@/lib/runs/plan';

/** What a plan means for the nodes that it stops or starts. */
export interface PlannedNodes {
  /** Every node that the plan stops or starts. */
  touched: string[];
  /** Nodes that the plan leaves stopped and whose stop has begun. */
  stopped: string[];
  /** Nodes that the plan leaves running. */
  started: string[];
}

function aliasesOf({ args }: PlanStep): string[] {
  const nodes = [args.node, ...(Array.isArray(args.nodes) ? args.nodes : [])];
  return nodes.flatMap((node) =>
    typeof node === 'object' && node !== null && 'alias' in node && typeof node.alias === 'string'
      ? [node.alias]
      : [],
  );
}

const stops = ({ action }: PlanStep) => /^stop-|^remove-nodes$/.test(action);
const starts = ({ action }: PlanStep) => /^(start|add)-|^rolling-restart$/.test(action);

/**
 * Gives which nodes a plan stops or starts, and how it means to leave them: the last step that touches a node decides, so a restart that failed
 * half-way leaves a node that should run. `begun` says whether a step has been taken up.
 */
export function plannedNodes(plan: Plan, begun: (stepKey: string) => boolean): PlannedNodes {
  const last = new Map<string, { up: boolean; begun: boolean }>();
  for (const step of plan.stages.flatMap((stage) => stage.steps)) {
    if (!stops(step) && !starts(step)) continue;
    for (const alias of aliasesOf(step)) last.set(alias, { up: starts(step), begun: begun(step.key) });
  }
  const all = [...last];
  return {
    touched: all.map(([alias]) => alias),
    stopped: all.filter(([, end]) => !end.up && end.begun).map(([alias]) => alias),
    started: all.filter(([, end]) => end.up).map(([alias]) => alias),
  };
}

/** Gives for each node the last step of a plan that was taken up and stopped it or was to start it. */
export function lastSteps(
  plan: Plan,
  begun: (stepKey: string) => boolean,
): Map<string, { key: string; starts: boolean }> {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const touching = steps.filter((step) => (stops(step) || starts(step)) && begun(step.key));
  return new Map(
    touching.flatMap((step) =>
      aliasesOf(step).map((alias) => [alias, { key: step.key, starts: starts(step) }] as const),
    ),
  );
}

/** Gives the steps of a plan that stop nodes, with the aliases of these. */
export function stoppingSteps(plan: Plan): { key: string; aliases: string[] }[] {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  return steps.filter(stops).map((step) => ({ key: step.key, aliases: aliasesOf(step) }));
}

/** Gives the nodes that a run has taken away, or is starting, and has not brought back yet; `steps` says of each that was taken up whether it is done. */
export function heldAway(plan: Plan, steps: Map<string, boolean>): string[] {
  const last = [...lastSteps(plan, (key) => steps.has(key))];
  return last.filter(([, { key, starts }]) => !starts || !steps.get(key)).map(([alias]) => alias);
}
