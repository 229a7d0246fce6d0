import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { RemoveNodesArgs } from '@/lib/cluster/rollout/node-change-args';
import { shell } from '@/lib/core/commands/quote';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { listedCounts, totalOf } from '@/lib/protocols/dolphindb/chunk-census';
import { loneChunks } from '@/lib/protocols/dolphindb/chunks';
import { hasFunction } from '@/lib/protocols/dolphindb/definitions';
import { removeComputeNodes } from '@/lib/protocols/dolphindb/membership';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action, ActionContext, Wait } from '@/lib/runs/action';
import { calledOn } from '@/lib/runs/log-words';
import { skippable } from '@/lib/runs/wait';
import { lastKnown } from '@/lib/safety/data-check/last-known';
import { awaitEveryController } from './await-controllers';
import { coldLastReplica } from './cold-chunks';
import { stillListed } from './consequences';
import { hasRows, ifAsked, onLeaderAgain, saveRows } from './membership';

const aliasesOf = (nodes: NodeArgs[], role?: NodeArgs['role']) =>
  nodes.filter((node) => !role || node.role === role).map(({ alias }) => alias);

/** Returns whether the chunks without a replica had none while these nodes still ran. */
async function wereLostBefore(session: DdbSession, clusterId: string, aliases: string[]): Promise<boolean> {
  const now = totalOf((await listedCounts(session, [], [], {})).withoutReplica);
  // Without a record, they may be on these nodes.
  const known = now > 0 ? await lastKnown(clusterId, aliases).catch(() => undefined) : undefined;
  if (!known?.catalogue || !aliases.every((alias) => known.nodes[alias]?.atStop)) return false;
  return now <= totalOf(known.catalogue.withoutReplica);
}

/** Throws SETUP-LAST-REPLICA or SETUP-COLD-LAST-REPLICA if removing these nodes would lose data. */
async function requireCopies(
  session: DdbSession,
  { clusterId, nodes, staying, lost }: RemoveNodesArgs,
): Promise<void> {
  const away = aliasesOf(
    nodes.filter(({ address }) => !lost?.includes(address)),
    'datanode',
  );
  if (away.length === 0) return;
  const online = (await clusterPerf(session)).filter((row) => row.online && staying.includes(row.alias));
  const { count, examples, readOnly } = await loneChunks(
    session,
    away,
    online.map(({ alias }) => alias),
    { isOffline: !(await wereLostBefore(session, clusterId, away)) },
  );
  if (readOnly) throw refusalOf([coldLastReplica(away, { count: readOnly, examples })]);
  if (count > 0)
    throw new AppError('SETUP-LAST-REPLICA', {
      en: `Removing the node would lose data. For ${counted(count, 'chunk')}, there is no good replica on any running data node that would stay in the cluster.`,
      zh: `移除该节点会丢失数据：有 ${count} 个 chunk 在其余运行中的数据节点上没有完好的副本。`,
      seen: examples.join('\n'),
      remedy: {
        en: 'On the Overview tab, start the node that you want to remove, then resume the run. Deck will move the node’s replicas to other data nodes before removing the node.',
        zh: '请在“概览”页启动要移除的节点，然后继续执行。Deck 会先将它的副本迁到其他数据节点，再移除该节点。',
        targets: ['page overview'],
      },
    });
}

async function onlineOf(session: DdbSession, nodes: NodeArgs[]): Promise<string[]> {
  const aliases = aliasesOf(nodes);
  return (await clusterPerf(session))
    .filter((row) => row.online && aliases.includes(row.alias))
    .map(({ alias }) => alias);
}

/** The leader notices that a node has stopped only after its heartbeat times out. */
async function waitUntilOffline(ctx: ActionContext, args: RemoveNodesArgs): Promise<void> {
  let left: string[] = [];
  const gone = await poll(ctx, deadlineOf(ctx), async () => {
    left = await onLeaderAgain(ctx, args, (session) => onlineOf(session, args.nodes));
    ctx.progress(args.nodes.length - left.length, args.nodes.length, 'nodes');
    return left.length === 0 ? true : undefined;
  });
  if (gone) return;
  throw new AppError('SETUP-STILL-RUNNING', {
    en: `The leader controller still sees these nodes online: ${left.join(', ')}.`,
    zh: `leader 仍检测到以下节点在线：${left.join('、')}。`,
    remedy: {
      en: 'Stop the nodes that you are removing. Make sure that neither systemd nor the datanodeRestartInterval setting restarts them, then resume the run.',
      zh: '请停止要移除的节点，确认它们不会被 systemd 或 datanodeRestartInterval 参数自动拉起，然后继续执行。',
    },
  });
}

async function isOut(session: DdbSession, { nodes }: RemoveNodesArgs): Promise<boolean> {
  const compute = aliasesOf(nodes, 'computenode');
  const listed = (await clusterPerf(session)).some(({ alias }) => compute.includes(alias));
  // Without removeNode, the leader lists them until the controllers restart.
  if (listed && (await hasFunction(session, 'removeNode'))) return false;
  return hasRows(session, { add: [], remove: aliasesOf(nodes) });
}

const unlisted: Wait = {
  name: 'unlisted',
  what: {
    en: 'the leader to drop the removed nodes from its list',
    zh: 'leader 从节点列表中删除已移除的节点',
  },
  risk: {
    en: 'The controllers may keep listing these nodes, or start them again, while Deck no longer manages them.',
    zh: '控制节点可能继续列出甚至重新启动这些节点，而 Deck 已不再管理它们。',
  },
};

async function waitUntilOut(ctx: ActionContext, args: RemoveNodesArgs): Promise<void> {
  const out = await poll(ctx, deadlineOf(ctx), async () =>
    (await onLeaderAgain(ctx, args, (session) => isOut(session, args))) ? true : undefined,
  );
  if (!out)
    throw new AppError('SETUP-STILL-LISTED', {
      en: 'The leader controller still lists a node that Deck asked it to remove.',
      zh: 'Deck 已请求移除节点，但该节点仍在 leader 的节点列表中。',
    });
}

/**
 * Removes stopped nodes through the leader: compute nodes immediately, others when the controllers next start.
 * Rejects a removal that would lose data, even in a dry run.
 */
export const removeNodes: Action<RemoveNodesArgs> = {
  name: 'remove-nodes',
  impact: 'disruptive',
  isRepeatable: true,
  args: RemoveNodesArgs,
  effects: ({ nodes }) => ({ stops: aliasesOf(nodes) }),
  describe({ nodes, settings }) {
    const data = aliasesOf(nodes, 'datanode');
    const compute = aliasesOf(nodes, 'computenode');
    return {
      commands: [
        ...(data.length > 0
          ? [shell`# getClusterChunksStatus(): every chunk of ${data.join(', ')} has another copy`]
          : []),
        ...compute.map((alias) => shell`# on the leader, signed in: removeNode("${alias}")`),
        shell`# saveClusterNodes without ${aliasesOf(nodes).join(', ')}, read back with getClusterNodesCfg()`,
        ...(settings.remove.length > 0
          ? [shell`# saveClusterNodesConfigs without ${settings.remove.join(', ')}`]
          : []),
      ],
    };
  },
  async check(ctx, args) {
    const out = await ifAsked(ctx, () =>
      onLeaderAgain(ctx, args, async (session) => {
        if (args.settings.remove.length === 0 && (await isOut(session, args))) return true;
        // In a dry run, running nodes have not handed over their replicas yet.
        if ((await onlineOf(session, args.nodes)).length === 0) await requireCopies(session, args);
        return false;
      }),
    );
    return out ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await awaitEveryController(ctx, args);
    await waitUntilOffline(ctx, args);
    await onLeaderAgain(ctx, args, async (session, leader) => {
      await requireCopies(session, args);
      const rows = new Set((await clusterPerf(session)).map(({ alias }) => alias));
      const compute = aliasesOf(args.nodes, 'computenode').filter((alias) => rows.has(alias));
      if (await removeComputeNodes(session, compute))
        for (const alias of compute) ctx.log(calledOn(`removeNode("${alias}")`, leader.alias ?? leader.host));
      else ctx.log(stillListed(compute));
      await saveRows(ctx, session, { add: [], remove: aliasesOf(args.nodes), settings: args.settings });
    });
    await skippable(ctx, unlisted, (waiting) => waitUntilOut(waiting, args));
  },
};
