import { z } from 'zod';
import { AppError } from '@/lib/core/errors';
import type { Finding } from '@/lib/core/finding';
import { singleton } from '@/lib/core/singleton';
import { unreadable } from '@/lib/platform/secrets/seal';
import { holdsSealed } from '@/lib/platform/secrets/sealed-values';
import type { Action, ActionContext, Effects, Needs, PreflightContext, StepPreview } from './action';
import type { PlanStep } from './plan';

const actions = () => singleton('run-actions', () => new Map<string, Action<unknown>>());

/** Registers an action by name. A later one with the same name replaces it, because Next loads modules more than once. */
export function registerAction<A>(action: Action<A>): void {
  actions().set(action.name, action as Action<unknown>);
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
  const parsed = action.args.safeParse(step.args);
  if (!parsed.success) {
    throw new AppError('RUN-BAD-ARGS', {
      en: `The step "${step.key}" of this run has invalid arguments.`,
      zh: `该任务中步骤“${step.key}”的参数无效。`,
      seen: z.prettifyError(parsed.error),
    });
  }
  const check = action.check?.bind(action);
  const preflight = action.preflight?.bind(action);
  return {
    needs: () => action.needs?.(parsed.data) ?? [],
    ...(preflight && { preflight: (ctx: PreflightContext) => preflight(ctx, parsed.data) }),
    describe: () => action.describe(parsed.data, step),
    ...(check ? { check: (ctx: ActionContext) => check(ctx, parsed.data) } : {}),
    apply: (ctx) => action.apply(ctx, parsed.data),
  };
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
  const all = { stops: [], starts: [], joins: [], replaces: [], holds: false, commits: false, ...declared };
  if (action) effects.set(step, all);
  return all;
}
