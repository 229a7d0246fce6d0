import { type AppError, findingOf, refusalOf } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import type { ActionContext } from './action';
import type { Plan, PlanStep } from './plan';
import type { Reversal } from './reversal';

export interface HookContext extends ActionContext {
  /** Has the engine take back some steps. The hook must then halt the run. */
  reverse(reversal: Reversal): Promise<void>;
  /** Runs what all rules require before a step of the plan. Throws their problem. */
  guard(step: PlanStep): Promise<void>;
}

/** Returns a problem that the user must see, or throws one that fails the run. */
export type Hook = (ctx: HookContext) => Promise<AppError | undefined>;

/** Work of a rule between the steps. The engine runs it, and a dry run lists its title. */
export interface Check<Run = Hook> {
  /** What it makes sure of, in one short sentence. Null if it only keeps Deck's records, or is no check. */
  title: Text | null;
  run: Run;
}

type StopHook = (ctx: ActionContext, done: PlanStep[]) => Promise<void>;

/** The checks of a rule during one attempt of a run. A dry run asks for them too, so only `run` may act. */
export interface RunHooks {
  /**
   * Returns what must happen before this step starts. A problem pauses the run. If it returns the same object for
   * several steps, that check runs once, and they share its result.
   */
  before?(step: PlanStep): Check[];
  /** Returns what runs inside a step that stops nodes, after its last wait. It throws to prevent the stop. */
  atStop?(step: PlanStep): Check<StopHook>[];
  /** Runs once a step or a hook has failed. Returns what to add to the run's error, or throws one that replaces it. */
  afterFailure?(ctx: HookContext): Promise<Text | undefined>;
  /** Runs once the run has been cancelled, so it may only read Deck's records. Returns the run's warning. */
  afterCancel?(run: Pick<ActionContext, 'runId' | 'clusterId'>): Promise<AppError | undefined>;
  /**
   * Runs once the run has ended before its last step, for whatever reason. The run's signal may have aborted, so it
   * needs connections and a deadline of its own. Returns what to add to the run's error.
   */
  afterHalt?(run: Pick<ActionContext, 'runId' | 'clusterId' | 'log'>): Promise<AppError | undefined>;
  /** Runs after the last step. A problem becomes the warning of a run that succeeds. */
  after?: Check | undefined;
}

/** Returns the hooks for one attempt. `hasBegun` and `wasDone` tell whether an earlier attempt started or completed a step. */
export type RunHooksFactory = (
  plan: Plan,
  hasBegun: (stepKey: string) => boolean,
  wasDone: (stepKey: string) => boolean,
) => RunHooks | undefined;

/** All rules' hooks, as the engine calls them. */
export interface AttemptHooks extends Required<Pick<RunHooks, 'afterFailure' | 'afterCancel' | 'afterHalt'>> {
  before(step: PlanStep): Hook | undefined;
  atStop: StopHook;
  after: Hook;
}

export const checksBefore = (all: RunHooks[], step: PlanStep): Check[] =>
  all.flatMap((each) => each.before?.(step) ?? []);

export const checksAtStop = (all: RunHooks[], step: PlanStep): Check<StopHook>[] =>
  all.flatMap((each) => each.atStop?.(step) ?? []);

export const checksAfter = (all: RunHooks[]): Check[] => all.flatMap((each) => each.after ?? []).reverse();

/** Runs the checks in order before a step, and in reverse order at the end. The earliest rule's problem leads the warning. */
export function combineHooks(all: RunHooks[]): AttemptHooks {
  const results = new WeakMap<Check, ReturnType<Hook>>();
  return {
    before(step) {
      if (checksBefore(all, step).length === 0) return undefined;
      return async (ctx) => {
        // Asked for each call, so that a call after a loss of the network repeats the step's own checks.
        for (const check of checksBefore(all, step)) {
          if (!results.has(check)) results.set(check, check.run(ctx));
          const problem = await results.get(check);
          if (problem) return problem;
        }
        return undefined;
      };
    },
    async atStop(ctx, done) {
      for (const { run } of checksAtStop(all, ctx.step)) await run(ctx, done);
    },
    async afterFailure(ctx) {
      let notes: Text | undefined;
      for (const each of all) {
        const note = await each.afterFailure?.(ctx);
        if (note) notes = joinTexts(notes, note);
      }
      return notes;
    },
    async afterCancel(run) {
      return (await Promise.all(all.map((each) => each.afterCancel?.(run)))).find(Boolean);
    },
    async afterHalt(run) {
      return (await Promise.all(all.map((each) => each.afterHalt?.(run)))).find(Boolean);
    },
    async after(ctx) {
      const problems: AppError[] = [];
      for (const { run } of checksAfter(all)) {
        const problem = await run(ctx);
        if (problem) problems.unshift(problem);
      }
      return problems.length > 1 ? refusalOf(problems.map(findingOf)) : problems[0];
    },
  };
}
