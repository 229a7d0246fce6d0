import type { NodeArgs } from '@/lib/cluster/records/node';
import { AppError } from '@/lib/core/errors/errors';
import { asked, type Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { majorityOf } from '@/lib/core/topology/majority';
import { namesOf } from '@/lib/core/topology/nodes';
import { isStandalone } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { downtimeNotice } from './notices';

/** Returns the blocker for nodes that are no longer in the cluster. */
export function unknownNodesRefusal(aliases: string[]): Finding {
  const list = aliases.join(', ');
  return finding.error('OPERATE-GONE', {
    en: `The cluster has no node ${list}.`,
    zh: `集群中没有节点 ${list}。`,
    remedy: {
      en: 'Check the cluster’s current nodes, and choose from those (`aliases` in the API).',
      zh: '请查看集群当前的节点，并从中选择（API 中为 `aliases`）。',
    },
  });
}

/** Returns the blocker for a stop that leaves too few controllers to elect a leader. */
export function majorityRefusal(
  away: NodeArgs[],
  left: number,
  total: number,
  cutOff: string[] = [],
): Finding {
  const needed = majorityOf(total);
  if (cutOff.length > 0)
    return finding.error('OPERATE-MAJORITY', {
      en: `Stopping ${namesOf(away)} leaves only ${left} of ${total} controllers in contact. The cluster needs ${needed} to elect a leader. These controllers are running, but are cut off from the others: ${cutOff.join(', ')}.`,
      zh: `停止 ${namesOf(away, 'zh')} 后，${total} 个控制节点中仅剩 ${left} 个保持通信；集群至少需要 ${needed} 个才能选出 leader。以下控制节点仍在运行，但与其他控制节点失去联系：${cutOff.join('、')}。`,
      remedy: {
        en: 'First repair the network between the controllers’ hosts. Until then, you can stop a controller that is cut off, or the whole cluster.',
        zh: '请先修复各控制节点所在主机之间的网络。在此之前，可以停止已失去联系的控制节点，或停止整个集群。',
      },
    });
  return finding.error('OPERATE-MAJORITY', {
    en: `Stopping ${namesOf(away)} leaves only ${left} of ${total} controllers. The cluster needs ${needed} controllers to elect a leader.`,
    zh: `停止 ${namesOf(away, 'zh')} 后，${total} 个控制节点仅剩 ${left} 个；集群至少需要 ${needed} 个才能选出 leader。`,
    remedy: {
      en: 'Select fewer controllers, or first bring back any controller that is down. You can also stop the whole cluster.',
      zh: '请少选几个控制节点；如有控制节点已停止，可先使其恢复运行。也可以停止整个集群。',
    },
  });
}

/** Returns the finding for a stop that makes data unavailable; it can be accepted. */
export function lastReplicaRefusal(
  away: { alias: string }[],
  lone: { count: number; examples: string[] },
): Finding {
  const some = lone.examples.slice(0, 3).join(', ');
  const [only, ...more] = away;
  return finding.error('OPERATE-LAST-REPLICA', {
    en: `This operation stops ${namesOf(away)}, and ${lone.count === 1 ? '1 chunk has' : `${lone.count} chunks have`} no online replica on any other node. Clients cannot read or write that data until one of its nodes is running again.${some && ` Affected chunks include ${some}.`}`,
    zh: `此操作会停止 ${namesOf(away, 'zh')}，而有 ${lone.count} 个 chunk 在其他节点上没有在线副本。在其副本所在的节点恢复运行之前，客户端无法读写这些数据。${some && `受影响的 chunk 包括 ${some}。`}`,
    accept: 'word',
    ...(only && more.length === 0 && { alias: only.alias }),
    remedy: {
      en: 'First start the nodes that hold the other replicas of the affected chunks.',
      zh: '请先启动这些 chunk 的其他副本所在的节点。',
    },
  });
}

/** Returns the confirmation for stopping the whole cluster. */
export function fullStopRefusal({ spec }: { spec: ClusterSpec }): Finding {
  if (isStandalone(spec)) return asked(downtimeNotice(), { accept: 'word' });
  return finding.warning('OPERATE-CONFIRM', {
    en: 'Deck safely shuts down the data and compute nodes, then the agents, then the controllers. This can take several minutes. Clients cannot read or write until the cluster is running again.',
    zh: 'Deck 会先安全关闭数据节点和计算节点，再关闭代理节点，最后关闭控制节点，可能需要数分钟。集群重新运行之前，客户端无法读写数据。',
    accept: 'word',
  });
}

/** Returns the blocker for starting nodes whose agents are down. */
export function agentRefusal(nodes: NodeArgs[], agents: NodeArgs[]): Finding {
  return finding.error('OPERATE-AGENT-DOWN', {
    en: `${namesOf(nodes)} cannot be started without a running agent on ${agents.map(({ address }) => address).join(', ')}. The leader controller reports ${namesOf(agents)} as offline.`,
    zh: `无法启动 ${namesOf(nodes, 'zh')}：需要 ${agents.map(({ address }) => address).join('、')} 上的代理节点处于运行状态，但 leader 报告 ${namesOf(agents, 'zh')} 离线。`,
    remedy: {
      en: 'Start the agents first. If an agent is already running, check its log and the network between its host and the controllers.',
      zh: '请先启动代理节点。若代理节点已在运行，请检查其日志，以及该主机与控制节点之间的网络。',
    },
    fix: 'start-agents',
  });
}

/** Returns the blocker for nodes that cannot start without a leader. */
export function leaderRefusal(nodes: NodeArgs[], up: number, total: number): Finding {
  return finding.error('OPERATE-NO-LEADER', {
    en: `${namesOf(nodes)} cannot be started because there is no leader controller. Controllers responding: ${up} of ${total}.`,
    zh: `无法启动 ${namesOf(nodes, 'zh')}：当前没有 leader，${total} 个控制节点中有 ${up} 个应答。`,
    remedy: {
      en: 'Start the controllers first, or start the whole cluster.',
      zh: '请先启动控制节点，或启动整个集群。',
    },
  });
}

/** Returns the blocker for a rolling restart of a cluster that has no leader. */
export function rollingRefusal(nodes: NodeArgs[], up: number, total: number): Finding {
  return {
    ...leaderRefusal(nodes, up, total),
    message: {
      en: `A rolling restart needs a leader controller, but the cluster has none. Controllers responding: ${up} of ${total}.`,
      zh: `滚动重启需要 leader，但集群当前没有 leader（${total} 个控制节点中有 ${up} 个应答）。`,
    },
  };
}

/** Returns the blocker for an operation that needs a leader when another cluster's node responds instead. */
export function otherClusterRefusal({ code, text, detail }: AppError): Finding {
  const remedy = detail.remedy ?? { en: 'Stop that node first.', zh: '请先停止该节点。' };
  return finding.error(code, { ...text, remedy });
}

/** Returns the error that a step or a request throws for a blocker. */
export function blockerError({ rule, message, remedy }: Finding, seen?: string): AppError {
  return new AppError(rule, { ...message, ...(remedy && { remedy }), ...(seen && { seen }) });
}
