import { LedNodesArgs } from '@/lib/cluster/installations/args';
import { pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { collectEvidence } from '@/lib/cluster/installations/process/start-failure';
import { hostOf } from '@/lib/cluster/installations/remote';
import { askControllers, ControllerGuard } from '@/lib/cluster/installations/sessions/controllers';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { namesOf } from '@/lib/core/topology/nodes';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { Action } from '@/lib/runs/action';

/** Returns the nodes that the leader does not see online. */
export function offline(view: LeaderView, nodes: NodeArgs[]): NodeArgs[] {
  const online = new Set(view.leader ? view.nodes.filter((row) => row.online).map(({ alias }) => alias) : []);
  return nodes.filter(({ alias }) => !online.has(alias));
}

function agentsOffline(missing: NodeArgs[], seen: string): AppError {
  const names = missing.map(({ alias, address }) => `${alias} (${address})`).join(', ');
  return new AppError('DEPLOY-AGENT-OFFLINE', {
    en: `The leader controller does not report these agents as online: ${names}.`,
    zh: `leader 未检测到以下代理节点在线：${names}。`,
    seen,
    remedy: {
      en: 'In agent.cfg, check that localSite and sites match the addresses in cluster.nodes. Also check that the hosts can reach each other. If UDP is blocked, set lanCluster=0 so that heartbeats use TCP.',
      zh: '请检查 agent.cfg 中的 localSite 和 sites 是否与 cluster.nodes 中的地址一致，以及主机间网络是否互通。若 UDP 不通，请设置 lanCluster=0，使心跳改用 TCP。',
    },
  });
}

/** Waits until the leader sees every agent online; only then can it start nodes. */
export const awaitAgents: Action<LedNodesArgs> = {
  name: 'await-agents',
  impact: 'routine',
  args: LedNodesArgs,
  describe: ({ nodes }) => ({
    commands: [shell`# ask the leader: getClusterPerf(true), state = 1 for ${namesOf(nodes)}`],
  }),
  async check(_ctx, { controllers, nodes }) {
    return offline(await askControllers(controllers), nodes).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, { controllers, nodes, quorum }) {
    const guard = quorum ? undefined : new ControllerGuard(ctx, controllers);
    let missing = nodes;
    // A controller responds before it has replayed its metadata, and lists no agent until then.
    await pollNodes(ctx, startOf(...controllers), async () => {
      const view = await askControllers(controllers);
      await guard?.check(view);
      missing = offline(view, nodes);
      ctx.progress(nodes.length - missing.length, nodes.length, 'nodes');
      return missing.length === 0 ? true : undefined;
    });
    const [first] = missing;
    if (!first) return ctx.log({ en: `${nodes.length} agents online`, zh: `${nodes.length} 个代理节点在线` });
    const { output } = await collectEvidence(await hostOf(ctx, first.hostId), first);
    throw agentsOffline(missing, output.slice(-1500));
  },
};
