import type { NodeArgs } from '@/lib/cluster/records/node';
import { sources } from '@/lib/cluster/records/sources';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import type { Site } from '@/lib/protocols/dolphindb/errors';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import { processOf } from '../process/processes';
import { collectEvidence, startError } from '../process/start-failure';
import { hostOf } from '../remote';
import { askLeader, onProvenLeader } from './leader';

const ASK_MS = 3000;
/** After this long without a response, a controller is checked over SSH. */
const CHECK_AFTER_MS = 4000;
/** A controller whose process is running but does not respond for this long counts as down. */
const SILENT_MS = 45_000;

/** Queries all controllers for the leader. */
export function askControllers(controllers: NodeArgs[]): Promise<LeaderView> {
  return askLeader(controllers, ASK_MS);
}

/** Runs work on the leader, signed in with the cluster's console account. Follows leader changes. `found` spares a second search right after `askControllers`. */
export async function onLeaderInRun<T>(
  ctx: ActionContext,
  clusterId: string,
  controllers: NodeArgs[],
  work: (session: DdbSession, leader: Site) => Promise<T>,
  found?: Site | null,
): Promise<T> {
  const account = await sources().consoleAccount(clusterId, controllers);
  return onProvenLeader(controllers, account, work, { timeoutMs: 10_000, signal: ctx.signal, found });
}

async function evidenceOf(
  ctx: ActionContext,
  node: NodeArgs,
): Promise<{ running: boolean; seen: string; error: AppError }> {
  try {
    const remote = await hostOf(ctx, node.hostId);
    const running = await processOf(remote, node);
    const error = startError(node, running ? 'silent' : 'gone', await collectEvidence(remote, node));
    return { running: running !== undefined, seen: error.detail.seen ?? '', error };
  } catch (caught) {
    ctx.signal.throwIfAborted();
    const error = toAppError(caught);
    return { running: false, seen: `${error.code}: ${error.text.en}`, error };
  }
}

function controllerDown(node: NodeArgs, view: LeaderView, running: boolean, seen: string): AppError {
  const up = view.controllers.filter(({ reachable }) => reachable).length;
  const all = view.controllers.length;
  const leader = view.leader?.alias ?? '';
  return new AppError('DEPLOY-CONTROLLER-DOWN', {
    en: `${node.alias} on ${node.address} ${running ? 'is running but does not respond' : 'is not running'}. Controllers responding: ${up} of ${all}. ${leader ? `The leader is ${leader}` : 'There is no leader'}. This run needs every controller to respond.`,
    zh: `${node.address} 上的 ${node.alias} ${running ? '在运行但无响应' : '未在运行'}：${all} 个控制节点中有 ${up} 个应答${leader ? `，leader 为 ${leader}` : '，当前没有 leader'}。此任务要求全部控制节点在线。`,
    seen,
    remedy: {
      en: 'First find out why the controller is not responding and fix the cause. To continue a deployment, deploy again. To continue an upgrade, choose “Replan remaining steps”, which also starts the controller. To continue any other run, start the cluster and resume the run.',
      zh: '请先查明控制节点无响应的原因并解决。若是部署任务，请重新部署；若是升级任务，请选择“重新规划剩余步骤”，Deck 会同时启动该控制节点；若是其他任务，请先启动集群，再继续执行。',
      targets: ['operation continue-upgrade'],
    },
  });
}

/** Detects that a controller has died during a wait, even if the others still have a majority. */
export class ControllerGuard {
  private readonly silentSince = new Map<string, number>();

  constructor(
    private readonly ctx: ActionContext,
    private readonly controllers: NodeArgs[],
  ) {}

  /** Throws DEPLOY-CONTROLLER-DOWN, with evidence from the host, if a controller is down. */
  async check(view: LeaderView): Promise<void> {
    for (const [at, node] of this.controllers.entries()) {
      if (view.controllers[at]?.reachable) this.silentSince.delete(node.alias);
      else await this.examine(node, view);
    }
  }

  /** True if every controller responds. */
  complete(view: LeaderView): boolean {
    return view.controllers.every(({ reachable }) => reachable);
  }

  private async examine(node: NodeArgs, view: LeaderView): Promise<void> {
    const since = this.silentSince.get(node.alias) ?? performance.now();
    this.silentSince.set(node.alias, since);
    if (performance.now() - since < CHECK_AFTER_MS) return;
    const { running, seen, error } = await evidenceOf(this.ctx, node);
    if (!running || performance.now() - since > SILENT_MS)
      throw isStandaloneNode(node) ? error : controllerDown(node, view, running, seen);
  }
}
