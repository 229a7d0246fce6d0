import 'server-only';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import { whileStopping } from '@/lib/protocols/dolphindb/session-pool';
import type { ActionContext, PreflightContext } from './action';
import { isStopStep, needsPreflight } from './checks';
import type { AttemptHooks } from './hooks';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';
import { preflight } from './preflight';
import { type BoundStep, checkBeforeStop, effectsOf } from './registry';
import { inLongRunsTurn, takeStartedBeside } from './start-beside';

export interface ObservedNodes {
  /** The running nodes by alias, each with an identifier of its process if that could be observed. */
  running: Map<string, string | undefined>;
  /** Nodes whose state could not be determined. */
  unknown: Set<string>;
}

export type NodeObserver = (ctx: Omit<PreflightContext, 'step'>) => Promise<ObservedNodes | undefined>;

const observer = () => singleton('run-node-observer', (): { observe?: NodeObserver } => ({}));

export function registerNodeObserver(observe: NodeObserver): void {
  observer().observe = observe;
}

/** A node that went down during a run although the plan did not stop it. */
export interface LostNode {
  alias: string;
  /** When the run noticed, in ms. */
  at: number;
}

/** A responsive cluster gets its stop within this time of the last check. */
const FRESH_MS = 3000;

type Context = Omit<ActionContext, 'step'>;

function wentDown(aliases: string[]): AppError {
  return new AppError('RUN-NODE-LOST', {
    en: `${aliases.join(', ')} went down unexpectedly, so Deck stopped the operation that was running.`,
    zh: `${aliases.join('、')} 意外停止，因此 Deck 中止了正在执行的任务。`,
    remedy: {
      en: 'Use the Overview and Logs tabs to find out why the nodes stopped, then start them. For an upgrade, continue on the Maintenance → Upgrade page. For any other operation, resume the run, or repeat the operation if the run cannot be resumed.',
      zh: '请在“概览”和“健康 → 日志”页查明节点停止的原因，然后启动这些节点。若本任务是升级，请在“运维 → 升级”页继续；否则请继续执行该任务，无法继续时请重新发起操作。',
      targets: ['page upgrade'],
    },
  });
}

function cameBack(aliases: string[]): AppError {
  return new AppError('STOP-RESTARTED', {
    en: `Deck stopped ${aliases.join(', ')}, but something has started a new process since.`,
    zh: `Deck 已停止 ${aliases.join('、')}，但随后又有新的进程被启动。`,
    remedy: {
      en: 'Pause the watchdog or timer that restarts the node, then stop the node again.',
      zh: '请先暂停负责拉起该节点的守护脚本或定时器，再重新停止节点。',
    },
  });
}

/**
 * Checks one attempt of a run against its plan. It repeats the preflight check before the first stop. Around each
 * stop and at the end, it compares the running nodes with those that should be running.
 */
export class RunWatch {
  /** The nodes that should run now, as in `ObservedNodes`. */
  private readonly expected = new Map<string, string | undefined>();
  private readonly pending: Set<PlanStep>;
  /** An earlier attempt did every step, and did not get through the final check. */
  private readonly onlyChecks: boolean;
  private prepared: Promise<void> | undefined;
  private stopping = 0;
  private readonly starting = new Set<string>();

  constructor(
    private readonly plan: Plan,
    isDone: (key: string) => boolean,
    /** Nodes that earlier attempts lost. They must run again before the next stop. */
    private lost: LostNode[],
    private readonly saveLost: (lost: LostNode[]) => Promise<void>,
    private readonly admitsStart = false,
  ) {
    this.pending = new Set(planSteps(plan).filter(({ key }) => !isDone(key)));
    this.onlyChecks = this.pending.size === 0;
    for (const { alias } of lost) this.expected.set(alias, undefined);
  }

  /** Runs `apply`, if the step needs it, between the checks that belong to the step. Throws RUN-NODE-LOST and the rule of a failed preflight check. */
  async around(
    ctx: ActionContext,
    apply: BoundStep['apply'] | undefined,
    hooks?: AttemptHooks,
  ): Promise<void> {
    const { stops, starts } = effectsOf(ctx.step);
    const isStop = isStopStep(ctx.step) && apply !== undefined;
    if (isStop) this.stopping++;
    try {
      if (needsPreflight(ctx.step) && apply) {
        const preparing = this.prepared ?? this.prepare(ctx);
        this.prepared = preparing;
        await preparing.catch((error: unknown) => {
          // The step may be repeated after a loss of the network.
          if (this.prepared === preparing) this.prepared = undefined;
          throw error;
        });
      }
      if (isStop) await checkBeforeStop(ctx, this.done());
      const act = async (hasWaited: boolean): Promise<void> => {
        // A node that has just been started may have missed writes.
        if (isStop && hasWaited) await checkBeforeStop(ctx, this.done());
        const applying = isStop ? await this.clearedToStop(ctx, hooks) : ctx;
        for (const alias of stops) this.expected.delete(alias);
        if (apply && starts.length > 0 && ctx.step.hostId) this.starting.add(ctx.step.hostId);
        if (apply) await whileStopping(stops, () => apply(applying));
      };
      await (apply && stops.length + starts.length > 0 ? this.inTurn(ctx, act) : act(false));
    } finally {
      if (isStop) this.stopping--;
    }
    for (const alias of starts) if (apply || !this.expected.has(alias)) this.expected.set(alias, undefined);
    // When stops run in parallel, the last one checks for all.
    if (isStop && this.stopping === 0) await this.compare(ctx, this.nextStops(ctx.step));
    this.pending.delete(ctx.step);
  }

  /** Runs work that stops or starts nodes, while no start runs beside this run. */
  inTurn(ctx: Context, work: (hasWaited: boolean) => Promise<void>): Promise<void> {
    return this.admitsStart ? inLongRunsTurn(ctx, work) : work(false);
  }

  private done(): PlanStep[] {
    return planSteps(this.plan).filter((step) => !this.pending.has(step));
  }

  /** Returns the context in which the step may stop its nodes. */
  private async clearedToStop(ctx: ActionContext, hooks?: AttemptHooks): Promise<ActionContext> {
    const done = this.done();
    await this.lastCheck(ctx, done, hooks);
    const checkedAt = performance.now();
    const confirmStop = async (): Promise<void> => {
      if (performance.now() - checkedAt > FRESH_MS) await this.lastCheck(ctx, done, hooks);
    };
    return { ...ctx, confirmStop };
  }

  /** The processes are listed last, because that check is the quickest and its error the most exact. */
  private async lastCheck(ctx: ActionContext, done: PlanStep[], hooks?: AttemptHooks): Promise<void> {
    // Without a gate or a start before, the preflight check or the previous stop has just compared the nodes.
    const hasWaited = [...done, ctx.step]
      .map(effectsOf)
      .some(({ gates, starts }) => gates || starts.length > 0);
    try {
      await hooks?.atStop?.(ctx, done);
    } finally {
      if (hasWaited) await this.compare(ctx, this.nextStops(ctx.step));
    }
    ctx.signal.throwIfAborted();
  }

  /** Returns the hosts on which this attempt started a node over SSH. */
  startedOn(): string[] {
    return [...this.starting];
  }

  /** Throws RUN-NODE-LOST unless all expected nodes are running, and STOP-RESTARTED. */
  async finish(ctx: Context): Promise<void> {
    const last = new Map<string, boolean>();
    for (const { stops, starts } of planSteps(this.plan).map(effectsOf)) {
      for (const alias of stops) last.set(alias, true);
      for (const alias of starts) last.set(alias, false);
    }
    const leftStopped = new Set([...last].filter(([, stopped]) => stopped).map(([alias]) => alias));
    if (this.onlyChecks)
      for (const [alias, stopped] of last) if (!stopped) this.expected.set(alias, undefined);
    if (this.expected.size > 0) await this.compare(ctx, leftStopped);
    if (leftStopped.size === last.size) await this.requireStillStopped(ctx);
  }

  /** For a plan that only stops nodes. Nodes that the leader stops are left out, because it may be set to restart them. */
  private async requireStillStopped(ctx: Context): Promise<void> {
    const stopped = planSteps(this.plan).flatMap((step) => (step.host ? effectsOf(step).stops : []));
    if (stopped.length === 0) return;
    const seen = await observer().observe?.({ ...ctx, plan: this.plan });
    // Only a process counts, because the leader may still list a node that has just stopped.
    const back = stopped.filter((alias) => seen?.running.get(alias) !== undefined);
    if (back.length > 0) throw cameBack(back);
  }

  private async prepare(ctx: ActionContext): Promise<void> {
    const blockers = (await preflight(ctx, this.plan, [...this.pending])).filter(forbids);
    if (blockers.length > 0) throw refusalOf(blockers);
    ctx.log({ en: 'Preflight check passed', zh: '预检通过' });
    const seen = await this.compare(ctx, this.nextStops(ctx.step));
    const absent = this.meantToBeDown();
    for (const [alias, process] of seen?.running ?? [])
      if (!absent.has(alias)) this.expected.set(alias, process);
  }

  /** Returns the nodes that the plan has stopped or has yet to start. Another controller may run from their installation and be mistaken for them. */
  private meantToBeDown(): Set<string> {
    const down = new Map<string, boolean>();
    for (const step of planSteps(this.plan)) {
      const { stops, starts } = effectsOf(step);
      const isDone = !this.pending.has(step);
      for (const alias of stops) if (isDone || !down.has(alias)) down.set(alias, isDone);
      for (const alias of starts) if (isDone || !down.has(alias)) down.set(alias, !isDone);
    }
    return new Set([...down].filter(([, isDown]) => isDown).map(([alias]) => alias));
  }

  /** Returns the nodes that the plan stops from this step on, before it starts any. It does no harm when they go down together. */
  private nextStops(step: PlanStep): Set<string> {
    const steps = planSteps(this.plan);
    const stage = this.plan.stages.find((each) => each.steps.includes(step));
    const first = stage && stage.parallelism > 1 ? stage.steps[0] : step;
    const aliases = new Set<string>();
    for (const each of steps.slice(steps.indexOf(first ?? step))) {
      const { stops, starts } = effectsOf(each);
      for (const alias of stops) aliases.add(alias);
      if (starts.length > 0) break;
    }
    return aliases;
  }

  private async compare(ctx: Context, mayBeDown: Set<string>): Promise<ObservedNodes | undefined> {
    const seen = await observer().observe?.({ ...ctx, plan: this.plan });
    if (!seen) return undefined;
    for (const alias of this.admitsStart ? takeStartedBeside(ctx.clusterId) : [])
      if (this.expected.has(alias)) this.expected.set(alias, undefined);
    const down: string[] = [];
    for (const [alias, before] of this.expected) {
      if (mayBeDown.has(alias) || seen.unknown.has(alias)) continue;
      const now = seen.running.get(alias);
      // A new process means that the node went down and something restarted it.
      if (!seen.running.has(alias) || (before && now && before !== now)) down.push(alias);
      else this.expected.set(alias, now ?? before);
    }
    const back = ({ alias }: LostNode): boolean => seen.running.has(alias) && !down.includes(alias);
    const still = this.lost.filter((node) => !back(node));
    const fresh = down.filter((alias) => !still.some((node) => node.alias === alias));
    if (fresh.length > 0 || still.length < this.lost.length) {
      this.lost = [...still, ...fresh.map((alias) => ({ alias, at: Date.now() }))];
      await this.saveLost(this.lost);
    }
    if (down.length > 0) throw wentDown(down);
    return seen;
  }
}
