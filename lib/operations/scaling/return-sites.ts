// Takes a change of addresses back if the Raft group does not form (docs/adr/093-changing-sites.md).
import 'server-only';
import { takeBackupType } from '@/lib/cluster/backup-files/args';
import { manifestOf, needManifest, partState } from '@/lib/cluster/backup-files/files';
import { logOf } from '@/lib/cluster/installations/paths';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import { dataHoldersOf, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { contextOf, type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { withOwnCommands } from '@/lib/cluster/rollout/own-commands';
import { runningOf } from '@/lib/cluster/rollout/running';
import { heldStopStages, releaseStage } from '@/lib/cluster/rollout/stop-stages';
import { shell } from '@/lib/core/commands/quote';
import { type AppError, databaseFaultOf, toAppError } from '@/lib/core/errors/errors';
import { isHostFailure } from '@/lib/core/errors/host-failures';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Check, Hook, HookContext, RunHooks } from '@/lib/runs/hooks';
import { errorLine } from '@/lib/runs/log-words';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Plan, PlanStage, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { SafetyRule } from '@/lib/runs/rules';
import type { RunError } from '@/lib/runs/view';
import { nodesThat } from '@/lib/safety/next-start/affected-nodes';
import { awaitGroup } from './await-group';
import { partialStartStages } from './plan-sites';
import { returnOf, type SitesReturn, saveReturn } from './return-record';
import { returnSteps, withinPlan } from './return-steps';
import { returned, stillReturning } from './return-words';

/** The stages in which the group forms. Once it has, a node that does not start is an ordinary failure. */
const FORMING = ['controllers', 'leader', awaitGroup.name];
const RAN = 'sites-ran';

/** A lost connection or a fault of Deck's own says nothing about the group, and a resume can still succeed. */
async function causeIn(runId: string): Promise<RunError | undefined> {
  const failed = await db().runStep.findMany({
    where: { runId, stageKey: { in: FORMING }, status: 'failed' },
    select: { error: true },
  });
  const errors = failed.map(({ error }) => error as unknown as RunError);
  return errors.some(({ code }) => isHostFailure(code) || code === 'RUN-DECK-FAULT') ? undefined : errors[0];
}

/** A service or a user may have started a data node, which Deck's steps would not show. Its log and metadata do. */
async function hasDataNodeRun(ctx: ActionContext, plan: Plan, cluster: ResolvedCluster): Promise<boolean> {
  for (const { hostId, args } of stepsOf(plan, takeBackupType)) {
    const host = await hostOf(ctx, hostId);
    const own = dataHoldersOf(cluster).filter((node) => node.hostId === hostId && node.dir === args.dir);
    for (const log of own.map(logOf)) {
      const command = shell`[ ! ${log} -nt ${manifestOf(args.place)} ] || echo NEWER`;
      if ((await runCheck(host, command, 'compare a log with the backup')).includes('NEWER')) return true;
    }
    for (const item of (await needManifest(host, args)).items.filter(({ kind }) => kind === 'chunkMeta'))
      if ((await partState(host, item, { uncached: true })).state !== 'same') return true;
  }
  return false;
}

/** Controllers start only together. No step is left running when one fails. */
async function sideBySide(ctx: HookContext, steps: PlanStep[]): Promise<void> {
  const ends = await Promise.allSettled(steps.map((step) => ctx.reverse({ reopen: [], steps: [step] })));
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
}

async function inOrder(ctx: HookContext, { decisions }: ResolvedCluster, stages: PlanStage[]): Promise<void> {
  for (const { steps } of withOwnCommands(stages, decisions)) await sideBySide(ctx, steps);
}

/** A resumed run goes on backwards. The failure leads to `afterFailure`. */
const requireForwards: Hook = async ({ runId }) => {
  const state = await returnOf(runId);
  if (state) throw stillReturning(state);
  return undefined;
};

class ReturnHooks implements RunHooks {
  private readonly note: Check = { title: null, run: (ctx) => this.noteRunning(ctx) };
  private isReturning = false;

  constructor(
    private readonly plan: Plan,
    private readonly lost: string[],
  ) {}

  before(step: PlanStep): Check[] {
    if (this.isReturning) return [];
    return [{ title: null, run: requireForwards }, ...(effectsOf(step).holds ? [this.note] : [])];
  }

  async afterFailure(ctx: HookContext): Promise<undefined> {
    const cause = await causeIn(ctx.runId);
    let state =
      (await returnOf(ctx.runId)) ?? (cause && (await saveReturn(ctx.runId, { cause, phase: 'begun' })));
    if (!state) return undefined;
    this.isReturning = true;
    let account: AppError;
    try {
      if (state.phase === 'begun') state = await saveReturn(ctx.runId, await this.restore(ctx, state));
      account = await this.startAgain(ctx, state);
    } catch (error) {
      ctx.signal.throwIfAborted();
      throw databaseFaultOf(error) ? error : stillReturning(state, toAppError(error));
    }
    await saveReturn(ctx.runId, { ...state, phase: 'over' });
    throw account;
  }

  private async cluster({ clusterId }: ActionContext): Promise<ResolvedCluster> {
    return withinPlan(await resolveCluster(clusterId), this.plan);
  }

  /** An earlier attempt may have stopped some of them. */
  private async noteRunning(ctx: ActionContext): Promise<undefined> {
    const running = await runningOf(ctx, (await this.cluster(ctx)).installations.flatMap(nodesIn));
    const earlier = (await observation<string[]>(ctx.runId, RAN)) ?? [];
    await saveObservation(ctx.runId, RAN, [
      ...new Set([...earlier, ...running.map(({ node }) => node.alias)]),
    ]);
    return undefined;
  }

  /** Every step is idempotent, and the services stay on hold, so an interrupted attempt starts over. */
  private async restore(ctx: HookContext, state: SitesReturn): Promise<SitesReturn> {
    const cluster = await this.cluster(ctx);
    const { files, stopped, metadata, record } = returnSteps(this.plan, cluster);
    await inOrder(ctx, cluster, heldStopStages(contextOf(cluster)));
    await sideBySide(ctx, files);
    await sideBySide(ctx, stopped);
    const keepsMetadata = await hasDataNodeRun(ctx, this.plan, cluster);
    const restores = keepsMetadata ? [] : metadata;
    for (const step of restores) await ctx.guard(step);
    await sideBySide(ctx, restores);
    await sideBySide(ctx, record);
    return { ...state, phase: 'restored', keepsMetadata };
  }

  private async startAgain(ctx: HookContext, state: SitesReturn): Promise<AppError> {
    const cluster = await this.cluster(ctx);
    const context = contextOf(cluster);
    const all = cluster.installations.flatMap(nodesIn);
    const aliases = (await observation<string[]>(ctx.runId, RAN)) ?? [];
    const ran = all.filter(({ alias }) => aliases.includes(alias));
    const stranded = ran.filter(({ address }) => this.lost.includes(address));
    const due = ran.filter((node) => !stranded.includes(node));
    await inOrder(ctx, cluster, [releaseStage(context)]);
    try {
      for (const each of partialStartStages(context, due)) {
        await this.guardStarts(
          ctx,
          each.steps.flatMap((step) => nodesThat(step, 'starts')),
        );
        await inOrder(ctx, cluster, [each]);
      }
    } catch (error) {
      ctx.signal.throwIfAborted();
      if (databaseFaultOf(error)) throw error;
      ctx.log(errorLine(toAppError(error)), 'err');
    }
    const running = (await runningOf(ctx, all)).map(({ node }) => node);
    const isDown = (node: NodeArgs): boolean => !running.includes(node);
    const found = { running, stranded: stranded.filter(isDown), failed: due.filter(isDown) };
    return returned(state, { lost: this.lost, ...found });
  }

  /** The rules know only the plan's own steps. */
  private async guardStarts(ctx: HookContext, nodes: NodeArgs[]): Promise<void> {
    for (const step of planSteps(this.plan))
      if (nodes.some(({ alias }) => effectsOf(step).starts.includes(alias))) await ctx.guard(step);
  }
}

export const returnSitesRule: SafetyRule = {
  name: 'return-sites',
  hooks(plan) {
    const [group] = stepsOf(plan, awaitGroup, { skipInvalid: true });
    return group && new ReturnHooks(plan, group.args.lost);
  },
};
