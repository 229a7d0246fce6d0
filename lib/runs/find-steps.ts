import { AppError } from '@/lib/core/errors/errors';
import { faultyPaths } from '@/lib/core/input/problems';
import type { StepType } from './action';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';

/** A step whose arguments have a known type. */
export type StepWith<A> = Omit<PlanStep, 'args'> & { args: A };

/** Returns a step's parsed arguments. Throws RUN-BAD-ARGS. */
export function argsOf<A>(step: PlanStep, type: StepType<A, unknown>): A {
  const parsed = type.args.safeParse(step.args);
  if (parsed.success) return parsed.data;
  throw new AppError('RUN-BAD-ARGS', {
    en: `The step "${step.key}" of this run has invalid arguments.`,
    zh: `该任务中步骤“${step.key}”的参数无效。`,
    seen: faultyPaths(parsed.error),
  });
}

/** Returns whether a step has this action and valid arguments. They stay as stored, so a new plan can reuse them. */
export function isStepOf<Input>(
  step: PlanStep,
  type: StepType<unknown, Input>,
): step is PlanStep & { args: Input } {
  return step.action === type.name && type.args.safeParse(step.args).success;
}

/** Returns a plan's steps of one action, with parsed arguments. Throws RUN-BAD-ARGS unless `skipInvalid` is set. */
export function stepsOf<A>(
  plan: Pick<Plan, 'stages'>,
  type: StepType<A, unknown>,
  { skipInvalid = false } = {},
): StepWith<A>[] {
  return planSteps(plan)
    .filter((step) => (skipInvalid ? isStepOf(step, type) : step.action === type.name))
    .map((step) => ({ ...step, args: argsOf(step, type) }));
}
