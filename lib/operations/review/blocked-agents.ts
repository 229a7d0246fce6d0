// The leader starts a data or compute node by calling its agent, so it may stop one that it cannot start again.
import 'server-only';
import { askPeer } from '@/lib/cluster/observe/peers';
import { requestOf } from '@/lib/cluster/observe/planned';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Plan } from '@/lib/runs/plan';
import { isRunning } from '@/lib/state/condition';
import type { ClusterState } from '@/lib/state/types';
import { names } from '@/lib/state/wording';

/** This is a hazard, not a blocker, because a firewall may block Deck's test and still let DolphinDB connect. */
function agentBlocked({ alias, address, port }: NodeArgs, led: string[]): Finding {
  const { en, zh } = names(led);
  return finding.warning('START-AGENT-BLOCKED', {
    en: `The leader’s host cannot connect to ${alias} (${address}:${port}), so the leader cannot start ${en}. A node that this run stops would stay down.`,
    zh: `leader 所在主机无法连接 ${alias}（${address}:${port}），因此 leader 无法启动 ${zh}。此任务停止的节点将无法恢复运行。`,
    host: address,
    alias,
    accept: 'answer',
    remedy: {
      en: `Let the controllers’ hosts connect to TCP port ${port} on ${address}. Then review the operation again.`,
      zh: `请允许控制节点所在主机连接 ${address} 的 TCP 端口 ${port}，然后重新预览此操作。`,
    },
  });
}

/** Has the leader's host connect to the running agents of the nodes that the plan starts. */
export async function blockedAgentFindings(
  { installations }: Pick<ResolvedCluster, 'installations'>,
  { hosts, nodes, leader: leading }: ClusterState,
  plan: Plan,
): Promise<Finding[]> {
  const leader = installations.find(
    ({ controller }) => controller && controller.alias === leading,
  )?.controller;
  // A lost address has its own finding, and a change of nodes checks ports itself.
  const sound = hosts.flatMap(({ id, access, lacksAddress }) =>
    access === 'reachable' && !lacksAddress ? id : [],
  );
  if (!leader || !sound.includes(leader.hostId) || plan.kind === 'setup') return [];
  const starts = new Set(requestOf(hosts, plan).planned.starts.map(({ alias }) => alias));
  const running = new Set(nodes.filter(isRunning).map(({ alias }) => alias));
  const needed = installations.flatMap(({ hostId, agent, nodes: own }) => {
    const led = own.flatMap(({ alias }) => (starts.has(alias) ? alias : []));
    const isRemote = hostId !== leader.hostId && sound.includes(hostId);
    return agent && isRemote && running.has(agent.alias) && led.length > 0 ? { agent, led } : [];
  });
  if (needed.length === 0) return [];
  // The leader's own port shows whether the test works.
  const reached = await askPeer(leader.hostId, [leader, ...needed.map(({ agent }) => agent)]);
  if (![...reached.values()].includes(true)) return [];
  return needed.flatMap(({ agent, led }) =>
    reached.get(agent.alias) === false ? agentBlocked(agent, led) : [],
  );
}
