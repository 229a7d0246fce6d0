import { traceShell } from '@/lib/core/commands/trace';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import { unreadable } from '@/lib/platform/secrets/seal';
import { holdsSealed } from '@/lib/platform/secrets/sealed-values';
import type { Action, ActionContext, Effects, Impact, Needs, PreflightContext, StepPreview } from './action';
import { argsOf, isStepOf } from './find-steps';
import type { PlanStep } from './plan';

const actions = () => singleton('run-actions', () => new Map<string, Action<unknown>>());

/** Registers an action by name. A later one with the same name replaces it, because Next loads modules more than once. */
export function registerAction(action: Action<unknown>): void {
  actions().set(action.name, action);
}

/** Returns the action of this name; throws RUN-UNKNOWN-ACTION. */
export function actionFor(name: string): Action<unknown> {
  const found = actions().get(name);
  if (found) return found;
  throw new AppError('RUN-UNKNOWN-ACTION', {
    en: `The run’s plan uses a step type, "${name}", which this version of Deck does not have.`,
    zh: `该任务的计划用到了步骤类型“${name}”，但当前版本的 Deck 不支持该类型。`,
    remedy: {
      en: 'Start the operation again. Deck will then create a new plan.',
      zh: '请重新发起操作以生成新的计划。',
    },
  });
}

/** A step with its action and its arguments already checked. */
export interface BoundStep {
  describe(): StepPreview;
  needs(): Needs[];
  preflight?(ctx: PreflightContext): Promise<Finding[]>;
  check?(ctx: ActionContext): Promise<'done' | 'needed'>;
  apply(ctx: ActionContext): Promise<void>;
}

/**
 * Binds a step to its action. Throws RUN-UNKNOWN-ACTION, RUN-BAD-ARGS for invalid arguments, and SECRET-UNREADABLE
 * if a value in them could not be decrypted.
 */
export function bindStep(step: PlanStep): BoundStep {
  if (holdsSealed(step.args)) throw unreadable();
  const action = actionFor(step.action);
  const args = argsOf(step, action);
  const check = action.check?.bind(action);
  const preflight = action.preflight?.bind(action);
  return {
    needs: () => action.needs?.(args) ?? [],
    ...(preflight && { preflight: (ctx: PreflightContext) => preflight(ctx, args) }),
    describe() {
      const preview = action.describe(args, step);
      // This is how an exported script runs the step.
      traceShell({ command: ['set -eu', ...preview.commands].join('\n') });
      return preview;
    },
    ...(check ? { check: (ctx: ActionContext) => check(ctx, args) } : {}),
    apply: (ctx) => action.apply(ctx, args),
  };
}

/** Repeats the checks that these finished steps have for the stop in `ctx.step`, and waits as that step requires. */
export async function checkBeforeStop(ctx: ActionContext, done: PlanStep[]): Promise<void> {
  for (const step of done) {
    const action = actions().get(step.action);
    await action?.beforeStop?.(ctx, argsOf(step, action), step);
  }
  const own = actionFor(ctx.step.action);
  await own.awaitStop?.(ctx, argsOf(ctx.step, own));
}

/** Cached, because checks of a whole plan query each step many times. */
const effects = new WeakMap<PlanStep, Required<Effects>>();

/** Returns what a step does to the cluster. A stored step that this version cannot run has no effects. */
export function effectsOf(step: PlanStep): Required<Effects> {
  const known = effects.get(step);
  if (known) return known;
  const action = actions().get(step.action);
  const parsed = action?.effects && action.args.safeParse(step.args);
  const declared = parsed?.success ? action?.effects?.(parsed.data) : undefined;
  const all = {
    stops: [],
    starts: [],
    awaits: [],
    joins: [],
    empties: [],
    moves: [],
    puts: [],
    saves: [],
    resaves: false,
    replaces: [],
    reinstalls: [],
    clears: false,
    addsUser: false,
    user: '',
    services: [],
    version: '',
    replicates: false,
    installs: [],
    gates: false,
    holds: false,
    rewinds: false,
    accounts: [],
    commits: false,
    ...declared,
  };
  if (action) effects.set(step, all);
  return all;
}

/** Returns the impact that a step's action declares. A step that this version does not know is disruptive. */
export function declaredImpact(step: PlanStep): Impact {
  return actions().get(step.action)?.impact ?? 'disruptive';
}

export function needsAdministrator(step: PlanStep): boolean {
  const action = actions().get(step.action);
  return action?.needsAdministrator?.(argsOf(step, action)) ?? false;
}

type Traits = Pick<Action<unknown>, 'pausableAfterMs' | 'isRepeatable' | 'expires'>;

export const traitsOf = (step: PlanStep): Traits => actions().get(step.action) ?? {};

export async function checkBeforeResume(ctx: PreflightContext): Promise<Finding[]> {
  const action = actions().get(ctx.step.action);
  return (await action?.beforeResume?.(ctx, argsOf(ctx.step, action))) ?? [];
}

/** Returns the step as if it had been planned at this time. */
export function withPlanTime(step: PlanStep, time: string): PlanStep {
  const action = actions().get(step.action);
  if (!action?.withPlanTime || !isStepOf(step, action)) return step;
  return { ...step, args: Object.assign({}, step.args, action.withPlanTime(step.args, time)) };
}
