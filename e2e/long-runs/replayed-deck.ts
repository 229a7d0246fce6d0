// The replay's Deck with the real plans, engine and guards. Each step does to the model only what its effects say.
import { vi } from 'vitest';
import { answersFor } from '@/lib/alerts/incidents/answers';
import { startChangeControl } from '@/lib/change-control/boot';
import * as fresh from '@/lib/cluster/observe/fresh';
import { registerReaders } from '@/lib/cluster/observe/unfinished';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { observedState } from '@/lib/monitoring/last-known/observed';
import * as outlook from '@/lib/operations/review/resume-outlook';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { allActions } from '@/lib/registry/actions';
import { operations } from '@/lib/registry/kinds';
import { readers } from '@/lib/registry/safety-order';
import type { Action, ActionContext } from '@/lib/runs/action';
import { createRun } from '@/lib/runs/create';
import { registerDeclaration } from '@/lib/runs/declaration';
import { registerGuard } from '@/lib/runs/guards';
import type { Plan } from '@/lib/runs/plan';
import { effectsOf, registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { stateGuard } from '@/lib/safety/state-guard';
import type { Answers, Step } from '@/lib/state/answers';
import type { RunKind } from '@/lib/state/operation-table';
import { planWith } from '@/lib/testing/operations/long-plans';
import { fakeDeps } from '@/lib/testing/runs/plans';
import { clusterId, Deck } from '../on-call/replay/deck';
import { pause } from '../on-call/replay/world';

const text = (en: string): { en: string; zh: string } => ({ en, zh: en });

export class ReplayedDeck extends Deck {
  /** The key of the step that lasts until this is cleared. */
  longStep: string | undefined;
  isCutOff = false;
  readonly stopped: string[] = [];
  user: Actor = { userName: '' };
  private readonly connections: { alive: boolean }[] = [];

  async dropNetwork(seconds: number): Promise<void> {
    this.isCutOff = true;
    for (const connection of this.connections) connection.alive = false;
    await pause(seconds);
    this.isCutOff = false;
  }

  private async connect(): Promise<object> {
    if (this.isCutOff) throw new AppError('SSH-UNREACHABLE', text('No route.'));
    const connection = {
      alive: true,
      address: 'host',
      close() {},
      exec: async () => ({ stdout: 'BOOTED 9999999 id' }),
    };
    this.connections.push(connection);
    return connection;
  }

  private async apply(ctx: ActionContext): Promise<void> {
    const { world } = this;
    const { stops, starts, gates } = effectsOf(ctx.step);
    const connection = await ctx.connect(ctx.step.hostId ?? world.nodes[0]!.host);
    const isWaiting = (): boolean => gates && world.data.some(({ state }) => state !== 'up');
    do {
      await pause(1);
      ctx.signal.throwIfAborted();
      if (!connection.alive) throw new AppError('SSH-LOST', text('The connection was lost.'));
    } while (ctx.step.key === this.longStep || isWaiting());
    for (const node of world.nodes) {
      if (stops.includes(node.alias)) world.kill(node);
      if (starts.includes(node.alias) && node.state !== 'up') await world.start(node);
    }
    this.stopped.push(...stops);
    while (starts.length > 0 && !world.isLed) await pause(1);
  }

  override async start(): Promise<void> {
    for (const action of allActions as Action<unknown>[]) {
      const { check, preflight, needs, awaitStop, beforeStop, beforeResume, ...declared } = action;
      registerAction({ ...declared, apply: (ctx) => this.apply(ctx) });
    }
    for (const operation of Object.values(operations)) registerDeclaration(operation);
    registerReaders(readers);
    registerGuard(stateGuard);
    startChangeControl();
    vi.spyOn(fresh, 'freshState').mockImplementation(({ id }) => observedState(id));
    vi.spyOn(outlook, 'predictResumeOutcome').mockResolvedValue(undefined as never);
    this.deps = { ...fakeDeps, connectHost: () => this.connect() as never };
    await super.start();
  }

  begin = (plan: Plan): Promise<string> =>
    createRun({ clusterId, kind: plan.kind as RunKind, plan, actor: this.user });

  answers = async (): Promise<Answers> => answersFor(await observedState(clusterId));

  /** Takes a start or a resume that Deck advises. */
  async take(step: Step): Promise<void> {
    if (step.kind === 'run' && step.action === 'resume')
      return resumeRun({ runId: step.runId, actor: this.user });
    if (step.kind !== 'operation' || step.operation !== 'start') throw new Error(`advised: ${step.label.en}`);
    const id = await this.begin(planWith('start', await resolveCluster(clusterId), step.input));
    while (await db().run.count({ where: { id, endedAt: null } })) await pause(1);
  }
}
