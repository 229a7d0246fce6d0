import type { NodeArgs } from '@/lib/cluster/records/node';
import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import type { Finding, Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { isWorker, namesOf } from '@/lib/core/topology/nodes';
import { checksThatCannotTell } from './failed-queries';
import type { OperateFacts } from './operate-facts';

const withRole = (nodes: NodeArgs[], role: NodeArgs['role']) => nodes.filter((node) => node.role === role);

/** Returns the notice if it applies. */
const notice = (
  applies: boolean,
  rule: string,
  message: Text & Pick<Question, 'routine' | 'seen'>,
): Finding[] => (applies ? [finding.warning(rule, { accept: 'read', ...message })] : []);

function restartNotice({ restart, restartUnknown, unanswered }: OperateFacts): Finding[] {
  if (restartUnknown)
    return [
      finding.warning('OPERATE-INTERVAL', {
        en: 'Deck could not read the datanodeRestartInterval parameter. If it is set, the leader controller may automatically restart the nodes that you stop.',
        zh: 'Deck 无法读取 datanodeRestartInterval 参数。如果设置了该参数，leader 可能会自动重启您停止的节点。',
        seen: unanswered,
      }),
    ];
  if (!restart || restart.seconds <= 0) return [];
  const { seconds, level } = restart;
  if (level !== 'OFFLINE')
    return [
      finding.info('OPERATE-INTERVAL', {
        en: `If you stop a node through the leader controller, it stays stopped until a controller restarts. If a node stops in any other way, this cluster treats that as a crash and restarts the node after ${seconds} s (datanodeRestartInterval).`,
        zh: `通过 leader 停止的节点会保持停止，直到控制节点重启。以其他方式停止的节点会被集群视为崩溃，并在 ${seconds} 秒后自动重启（datanodeRestartInterval）。`,
      }),
    ];
  return notice(true, 'OPERATE-INTERVAL', {
    en: `This cluster restarts any stopped node after ${seconds} s, even one that you stopped on purpose. To prevent this, enter maintenance on the host’s page, or set datanodeRestartInterval to 0.`,
    zh: `节点停止 ${seconds} 秒后，集群会自动重新启动它，即使是您主动停止的节点。如需避免，请在主机页面进入维护，或将 datanodeRestartInterval 设为 0。`,
  });
}

/** Returns the notice for a stop of the leader. `controllers` is how many the cluster has. */
export function leaderNotice(away: NodeArgs[], leader: string | undefined, controllers: number): Finding[] {
  const leaves = withRole(away, 'controller').some(({ alias }) => alias === leader);
  if (controllers === 1)
    return notice(leaves, 'OPERATE-LEADER', {
      en: `${leader} is the cluster’s only controller. Until it runs again, clients cannot read or write DFS tables, and no data or compute node can be started.`,
      zh: `${leader} 是集群唯一的控制节点。在它恢复运行之前，客户端无法读写分布式表，也无法启动数据节点或计算节点。`,
    });
  return notice(leaves, 'OPERATE-LEADER', {
    en: `${leader} is the leader controller. When it stops, the other controllers take 8 to 16 s to elect a new leader. During the election, clients cannot write and no node can be started.`,
    zh: `${leader} 是当前 leader。它停止后，其余控制节点需要 8～16 秒选出新的 leader。选举期间客户端无法写入，任何节点都无法启动。`,
  });
}

/** Returns what is unavailable while these data nodes, compute nodes and agents are down. `isOutage`: writes fail, though the user did not ask for a stop. */
export function lossNotices(away: NodeArgs[], isOutage: boolean): Finding[] {
  const data = withRole(away, 'datanode');
  const compute = withRole(away, 'computenode');
  const agents = withRole(away, 'agent');
  return [
    ...notice(data.length > 0 && isOutage, 'OPERATE-AWAY', {
      en: `Clients connected to ${namesOf(data)} will be disconnected. Writes can fail in the whole cluster, because fewer data nodes keep running than the replication factor (dfsReplicationFactor) requires.`,
      zh: `连接到 ${namesOf(data, 'zh')} 的客户端会断开。保持运行的数据节点数少于副本数（dfsReplicationFactor），整个集群的写入都可能失败。`,
    }),
    ...notice(data.length > 0 && !isOutage, 'OPERATE-AWAY', {
      en: `Clients connected to ${namesOf(data)} will be disconnected.`,
      zh: `连接到 ${namesOf(data, 'zh')} 的客户端会断开。`,
      routine: true,
    }),
    ...notice(compute.length > 0, 'OPERATE-AWAY', {
      en: `Queries running on ${namesOf(compute)} will fail.`,
      zh: `正在 ${namesOf(compute, 'zh')} 上执行的查询会报错终止。`,
      routine: true,
    }),
    ...notice(agents.length > 0, 'OPERATE-AWAY', {
      en: `While an agent is down, the leader controller cannot start or stop nodes on that agent’s host. Running nodes keep running. Affected agents: ${namesOf(agents)}.`,
      zh: `代理节点 ${namesOf(agents, 'zh')} 停止期间，leader 无法启停代理节点所在主机上的节点。运行中的节点不受影响。`,
      routine: true,
    }),
  ];
}

/** Returns the notice for any stop of a standalone server. */
export const downtimeNotice = (): Finding =>
  finding.warning('OPERATE-DOWNTIME', {
    en: 'This is a standalone server, so every stop or restart is downtime. Clients are disconnected, and cannot read or write until it runs again.',
    zh: '这是单节点，每次停止或重启都会造成停机。客户端连接将断开，恢复运行前无法读写数据。',
    accept: 'read',
    remedy: {
      en: 'Pause the programs that write to it, or choose a quiet time.',
      zh: '请先暂停写入程序，或选择业务空闲时段。',
    },
  });

/** Shown when Deck could not check for other replicas. */
const replicasUnchecked: Text = {
  en: 'Deck could not check with the leader controller whether the data on these nodes has replicas elsewhere. Some data may therefore be unavailable while these nodes are stopped.',
  zh: 'Deck 无法向 leader 确认这些节点上的数据在其他节点上是否有副本，因此这些节点停止期间，部分数据可能不可用。',
};

/** Returns notes on unchecked replicas and on what may restart the nodes. `away` are the nodes that stop. */
export function operateNotices(away: NodeArgs[], facts: OperateFacts, staysDown: boolean): Finding[] {
  if (away.length === 0) return [];
  const led = staysDown && away.some(isWorker);
  const unknown = notice(!facts.lone && withRole(away, 'datanode').length > 0, 'OPERATE-REPLICAS', {
    ...replicasUnchecked,
    seen: facts.unanswered,
  });
  return [
    ...unknown.map((each) => inDoubt(each, checksThatCannotTell(facts, ['replicas'])[0])),
    ...(led ? restartNotice(facts) : []),
  ];
}
