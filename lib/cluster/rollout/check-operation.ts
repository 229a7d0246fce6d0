import { setTimeout as sleep } from 'node:timers/promises';
import { askControllers, onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { strangerIn } from '@/lib/cluster/installations/sessions/leader';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { isAccepted } from '@/lib/core/findings/consent';
import { namesOf } from '@/lib/core/topology/nodes';
import { type LoneChunks, loneChunks } from '@/lib/protocols/dolphindb/chunks';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { retryTimedOut } from '@/lib/protocols/dolphindb/retry';
import { acceptedFor } from '@/lib/runs/accepted';
import type { Action, ActionContext } from '@/lib/runs/action';
import { isStepOf } from '@/lib/runs/find-steps';
import { skippable } from '@/lib/runs/wait';
import { CheckOperationArgs } from './args';
import { beforeStop } from './await-replicas';
import { requireMajority } from './keep-majority';
import {
  agentRefusal,
  blockerError,
  lastReplicaRefusal,
  leaderRefusal,
  unknownNodesRefusal,
} from './refusals';
import { tallyOnNodes } from './replica-evidence';
import { stopNodesAction } from './stop-nodes';

const RETRIES = 3;
const RETRY_MS = 1000;

/** A start is often an urgent repair, so it retries instead of failing on an election or one late answer. */
async function askWithRetries(
  ctx: ActionContext,
  { start, controllers }: CheckOperationArgs,
): Promise<LeaderView> {
  for (let left = RETRIES; ; left--) {
    const view = await askControllers(controllers);
    if (view.leader || start.length === 0 || left === 0) return view;
    await sleep(RETRY_MS, undefined, { signal: ctx.signal });
  }
}

function requireKnown({ nodes }: CheckOperationArgs, view: LeaderView): void {
  if (!view.leader) return;
  const known = new Set(view.nodes.map(({ alias }) => alias));
  const gone = nodes.filter(({ alias }) => !known.has(alias));
  if (gone.length > 0) throw blockerError(unknownNodesRefusal(gone.map(({ alias }) => alias)));
}

/**
 * If the leader cannot tell, asks the data nodes for last replicas. If they show none, the user must have accepted
 * the doubt.
 */
async function lastReplicasFromNodes(
  ctx: ActionContext,
  error: unknown,
  leaving: NodeArgs[],
  online: string[],
): Promise<LoneChunks> {
  if (!cannotTellOf(error)) throw error;
  const away = leaving.map(({ alias }) => alias);
  const [count = 0] = (await tallyOnNodes(ctx.clusterId, online, [{ away, online }]))?.lone ?? [];
  // A dry run does not ask, because its review shows the question.
  const isAsked = !ctx.runWait || isAccepted({ rule: 'OPERATE-REPLICAS' }, await acceptedFor(ctx.runId));
  if (count === 0 && !isAsked) await skippable(ctx, beforeStop(leaving), () => Promise.reject(error));
  return { count, examples: [] };
}

async function requireReplicas(
  ctx: ActionContext,
  { away, confirmed, clusterId, controllers }: CheckOperationArgs,
  view: LeaderView,
): Promise<void> {
  const data = away.filter(({ role }) => role === 'datanode');
  if (confirmed || data.length === 0 || !view.leader) return;
  const online = view.nodes.filter((row) => row.online && row.role === 'datanode').map(({ alias }) => alias);
  const aliases = data.map(({ alias }) => alias);
  const lone = await onLeaderInRun(ctx, clusterId, controllers, (session) =>
    loneChunks(session, aliases, online),
  ).catch((error: unknown) => lastReplicasFromNodes(ctx, error, data, online));
  if (lone.count === 0) return;
  const remedy = {
    en: 'First start the nodes that hold the other replicas, then try again. To stop these nodes anyway, request the operation again and confirm its new review.',
    zh: '请先启动其他副本所在的节点，然后重试。若仍要停止这些节点，请重新发起该操作并再次确认。',
  };
  throw blockerError({ ...lastReplicaRefusal(data, lone), remedy }, lone.examples.join('\n'));
}

function requireAgents({ start, controllers }: CheckOperationArgs, view: LeaderView): void {
  if (start.length === 0) return;
  if (!view.leader) {
    const up = view.controllers.filter(({ reachable }) => reachable).length;
    throw strangerIn(view) ?? blockerError(leaderRefusal(start, up, controllers.length));
  }
  const rows = new Map(view.nodes.map((row) => [row.alias, row]));
  for (const node of start) {
    const agent = rows.get(rows.get(node.alias)?.agentSite.split(':')[2] ?? '');
    if (agent && !agent.online)
      throw blockerError(agentRefusal([node], [{ ...node, alias: agent.alias, address: agent.host }]));
  }
}

/** Rejects an unsafe operation just before it starts, because the state may have changed since planning. Changes nothing and is never skipped. */
export const checkOperation: Action<CheckOperationArgs> = {
  name: 'check-operation',
  impact: 'routine',
  args: CheckOperationArgs,
  describe: ({ nodes, away }) => ({
    commands: [
      shell`# ask the leader: getClusterPerf(true) lists ${namesOf(nodes)}`,
      ...(away.length > 0
        ? [
            '# a majority of the controllers stays in contact; every chunk keeps an online replica (getClusterChunksStatus)',
          ]
        : []),
    ],
  }),
  async check(ctx, args) {
    const view = await askWithRetries(ctx, args);
    requireKnown(args, view);
    const leaving = args.away.map(({ alias }) => alias);
    if (args.ha) await requireMajority(ctx, args.controllers, leaving);
    requireAgents(args, view);
    await requireReplicas(ctx, args, view);
    return 'needed';
  },
  // The replicas are checked again before the stop, because the preflight check takes time and a resume skips this
  // step.
  async beforeStop(ctx, args) {
    // A round repeats its own gate.
    if (!isStepOf(ctx.step, stopNodesAction) || ctx.step.args.round || ctx.step.args.again) return;
    await retryTimedOut(
      async () => requireReplicas(ctx, args, await askControllers(args.controllers)),
      ctx.signal,
    );
  },
  async apply(ctx) {
    ctx.log({ en: 'checks passed', zh: '检查通过' });
  },
};
