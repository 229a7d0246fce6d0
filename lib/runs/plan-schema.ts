import { AppError } from '@/lib/core/errors/errors';
import { faultyPaths } from '@/lib/core/input/problems';
import { Plan, type PlanStep } from './plan';

/** Parses a plan from a planner. Throws RUN-PLAN if it is malformed or has a duplicate step key. */
export function parsePlan(value: unknown): Plan {
  const parsed = Plan.safeParse(value);
  if (!parsed.success) throw badPlan(faultyPaths(parsed.error));
  const seen = new Set<string>();
  for (const { key } of planSteps(parsed.data)) {
    if (seen.has(key)) throw badPlan(`step key used twice: ${key}`);
    seen.add(key);
  }
  return parsed.data;
}

/** Returns all steps of a plan in order. */
export function planSteps(plan: Pick<Plan, 'stages'>): PlanStep[] {
  return plan.stages.flatMap((stage) => stage.steps);
}

/** Returns the distinct ids of the hosts that a plan touches, including those of nodes in cluster-wide steps. */
export function planHosts(plan: Pick<Plan, 'stages'>): string[] {
  return [
    ...new Set(
      planSteps(plan).flatMap(({ hostId, args }) => [...(hostId ? [hostId] : []), ...hostsIn(args)]),
    ),
  ];
}

function hostsIn(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(hostsIn);
  if (value === null || typeof value !== 'object') return [];
  return Object.entries(value).flatMap(([key, item]) =>
    key === 'hostId' && typeof item === 'string' ? [item] : hostsIn(item),
  );
}

function badPlan(seen: string): AppError {
  return new AppError('RUN-PLAN', {
    en: 'The operation’s plan (its list of steps) has an invalid format and cannot be run.',
    zh: '该操作的执行计划（步骤列表）格式不正确，无法执行。',
    seen,
  });
}
