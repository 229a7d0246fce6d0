import {
  type LaunchRecord,
  type LaunchStore,
  setLaunchStore,
} from '@/lib/cluster/installations/launch/store';
import { toAppError } from '@/lib/core/errors/errors';
import { sharingSessions, whileStopping } from '@/lib/protocols/dolphindb/session-pool';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { allActions } from '@/lib/registry/actions';
import type { Action, ActionContext } from '@/lib/runs/action';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { stopScope } from '@/lib/runs/stop';

export interface Outcome {
  /** `skipped`, `applied` or an error code, by step key, in completion order. */
  steps: Map<string, string>;
  /** `late` means that the error came only after the step's deadline. */
  errors: { key: string; code: string; text: string; seen: string; remedy: string; late: boolean }[];
  log: string[];
}

export interface RunOptions {
  connect(hostId: string): Promise<HostConnection>;
  /** Called before a stage starts. Return false to stop the run there. */
  beforeStage?(key: string): boolean | Promise<boolean>;
  /** Called before a step starts. */
  beforeStep?(key: string): Promise<void>;
  /** Callbacks for what steps report while they run. */
  onLog?(line: string): void;
  onProgress?: ActionContext['progress'];
}

const byName = new Map<string, Action<unknown>>(allActions.map((action) => [action.name, action]));

function launchesInMemory(): LaunchStore {
  let all: LaunchRecord[] = [];
  return {
    async save(_, record) {
      all = [
        record,
        ...all.filter(({ alias, hostId }) => alias !== record.alias || hostId !== record.hostId),
      ];
    },
    records: async () => all,
    decisions: async () => [],
    data: async () => [],
    nodes: async () => [],
    staysOnHost: async () => true,
  };
}

async function runStep(step: PlanStep, options: RunOptions, outcome: Outcome): Promise<void> {
  const action = byName.get(step.action);
  if (!action) throw new Error(`no action ${step.action}`);
  const args = action.args.parse(step.args);
  await options.beforeStep?.(step.key);
  const scope = stopScope(new AbortController().signal, step.timeoutMs);
  const ctx: ActionContext = {
    runId: 'r1',
    clusterId: 'c1',
    step,
    signal: scope.signal,
    log: (text) => {
      const line = `${step.key}: ${typeof text === 'string' ? text : text.en}`;
      outcome.log.push(line);
      options.onLog?.(line);
    },
    progress: options.onProgress ?? (() => {}),
    connect: options.connect,
  };
  try {
    await scope.run(async () => {
      const done = (await action.check?.(ctx, args)) === 'done';
      if (!done) await action.awaitStop?.(ctx, args);
      if (!done) await whileStopping(action.effects?.(args).stops ?? [], () => action.apply(ctx, args));
      outcome.steps.set(step.key, done ? 'skipped' : 'applied');
    });
  } catch (caught) {
    const { code, text, detail } = toAppError(caught);
    const seen = detail.seen ?? (detail.cause instanceof Error ? (detail.cause.stack ?? '') : '');
    outcome.steps.set(step.key, code);
    outcome.errors.push({
      key: step.key,
      code,
      text: text.en,
      seen,
      remedy: `${detail.remedy?.en} ${detail.remedy?.zh}`,
      late: ctx.signal.aborted,
    });
  } finally {
    scope.end();
  }
}

/**
 * Runs a plan stage by stage like the engine, but without a database. A stage's steps run concurrently unless its
 * parallelism is 1. Stops after an error.
 */
export const runPlan = (plan: Plan, options: RunOptions): Promise<Outcome> =>
  sharingSessions(() => runStages(plan, options));

async function runStages(plan: Plan, options: RunOptions): Promise<Outcome> {
  setLaunchStore(launchesInMemory());
  const outcome: Outcome = { steps: new Map(), errors: [], log: [] };
  // The test of readers stores its results.
  for (const stage of plan.stages.filter(({ key }) => key !== 'test-readers')) {
    if ((await options.beforeStage?.(stage.key)) === false) break;
    if (stage.parallelism > 1) await Promise.all(stage.steps.map((step) => runStep(step, options, outcome)));
    else
      for (const step of stage.steps) if (outcome.errors.length === 0) await runStep(step, options, outcome);
    if (outcome.errors.length > 0) break;
  }
  return outcome;
}

/** Runs a plan as test setup. Throws if it fails. */
export async function mustRun(plan: Plan, options: RunOptions): Promise<void> {
  const { errors } = await runPlan(plan, options);
  if (errors.length > 0) throw new Error(JSON.stringify(errors));
}

const withoutRecord = (step: PlanStep): PlanStep =>
  step.action === 'probe-data' ? { ...step, args: { ...step.args, upgradeId: undefined } } : step;

/** Returns an upgrade or rollback plan without the parts that need Deck's database. */
export function outsideDeck(plan: Plan): Plan {
  const inDeck = /^(note-|begin-rollback$|record-upgrade$)/;
  const stages = plan.stages.filter(({ key }) => !inDeck.test(key));
  return { ...plan, stages: stages.map((each) => ({ ...each, steps: each.steps.map(withoutRecord) })) };
}
