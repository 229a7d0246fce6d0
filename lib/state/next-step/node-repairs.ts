// Nodes that another start would not bring back. Deck cannot see every repair, so each task offers a new attempt.
import { groupBy } from '@/lib/core/group-by';
import { holdsMetadata } from '@/lib/core/topology/roles';
import {
  canElect,
  hasFailedElection,
  hostsWith,
  isAlive,
  isMetadataLost,
  nodesAt,
  unstartable,
} from '../faults';
import type { ClusterState, NodeState } from '../types';
import { withOrder } from '../upgrade-advice';
import { fewNodes, sentences, withSites } from '../wording';
import { rebuild } from './lost-hosts';
import { leaveMaintenanceWhenDone } from './maintenance';
import {
  freeNodes,
  resistsRestart,
  restart,
  restartHungNodes,
  restartOneSilent,
  startDownNodes,
  startStoppedNodes,
} from './nodes';
import { missed } from './skipped';
import { type Candidates, nodeTask, operation, orElse } from './steps';
import { finishOperations } from './unfinished';
import { isComing, mayRespond } from './waits';

/** Returns what starts these nodes once they are repaired. */
function* attempts(state: ClusterState, repaired: NodeState[]): Candidates {
  const nodes = state.nodes.map((node): NodeState => {
    const { startProblem: _, restartsItself: __, ...rest } = node;
    return repaired.includes(node) ? rest : node;
  });
  for (const advise of [
    startDownNodes,
    restartHungNodes,
    finishOperations,
    leaveMaintenanceWhenDone,
    startStoppedNodes,
  ])
    yield* advise({ ...state, nodes });
}

/** These nodes have the same problem. */
function* fixStart(state: ClusterState, alike: NodeState[]): Candidates {
  const [first] = alike;
  if (!first?.startProblem) return;
  const { message, remedy: usual, code } = first.startProblem;
  const [direction] = state.unfinished.flatMap(({ kind }) =>
    kind === 'upgrade' || kind === 'rollback' ? [kind] : [],
  );
  const remedy = usual && direction ? withOrder(direction, usual, code) : usual;
  const { en, zh } = withSites(alike);
  const revertible = state.unfinished.find(({ exits }) => exits.revert)?.title;
  const step = {
    ...nodeTask(state, alike),
    label: {
      en: `Fix what keeps ${fewNodes(alike).en} from starting`,
      zh: `排除 ${fewNodes(alike).zh} 的启动故障`,
    },
    why: sentences(
      !message.en.startsWith(first.alias) && { en: `${en} cannot start:`, zh: `${zh} 无法启动：` },
      message,
      remedy ?? {
        en: 'The node’s log has the details. Fix the cause, then try again.',
        zh: '详情见节点日志。排除原因后再重试。',
      },
      revertible && {
        en: `If you cannot fix it, undo “${revertible.en}” on the Maintenance tab.`,
        zh: `如果无法排除，请在“运维”页撤销“${revertible.zh}”。`,
        targets: ['page upgrade', 'page scaling'],
      },
    ),
  };
  // The licence that a host has kept may have expired.
  const own = state.hosts.filter(({ address }) => alike.some(({ host }) => host === address));
  for (const licence of missed(state, ['licence'], own)) yield { ...licence, otherwise: step, about: alike };
  const rebuilds = first.startProblem.mayNeedRebuild && canElect(state);
  const hosts = rebuilds ? state.hosts.filter(({ address }) => address === first.host) : [];
  yield orElse(state, step, [...hosts.map(rebuild), ...attempts(state, unstartable(state))]);
}

function* endHungProcess(state: ClusterState): Candidates {
  const free = freeNodes(state, 'unresponsive');
  const nodes = nodesAt(state, hostsWith(state, undefined)).filter(
    (node) =>
      node.condition === 'unresponsive' &&
      node.inContact === 'no' &&
      !mayRespond(state, node) &&
      (!free.includes(node) || canElect(state, free) || isMetadataLost(state) || resistsRestart(state, node)),
  );
  if (nodes.length === 0) return;
  const { en, zh } = withSites(nodes);
  const step = {
    ...nodeTask(state, nodes),
    label: { en: `Check ${fewNodes(nodes).en} on the host`, zh: `在主机上检查 ${fewNodes(nodes).zh}` },
    why: {
      en: `Deck gets no response from ${en}, and cannot restart a node in this state. On the host, look for a stuck disk, a lack of memory or a suspended process. If it stays stuck, end the process that listens on that port, one node at a time. Deck then offers to start it.`,
      zh: `${zh} 无响应，且 Deck 当前无法将其重启。请在主机上检查磁盘是否卡住、内存是否不足、进程是否被挂起。如果仍无法恢复，请逐个结束监听该端口的进程，之后 Deck 会提示启动。`,
    },
  };
  yield orElse(state, step, restartOneSilent(state, free));
}

function* checkSilence(state: ClusterState): Candidates {
  const nodes = nodesAt(state, hostsWith(state, undefined)).filter(
    (node) => node.condition === 'unresponsive' && node.inContact === 'unknown' && !mayRespond(state, node),
  );
  if (nodes.length === 0) return;
  const { en, zh } = withSites(nodes);
  yield {
    ...nodeTask(state, nodes),
    label: { en: `Check ${fewNodes(nodes).en} on the host`, zh: `在主机上检查 ${fewNodes(nodes).zh}` },
    why: {
      en: `Deck gets no response from ${en}, but nothing else shows a failure. Check the host’s load, whether clients are served, and the network between Deck and the host.`,
      zh: `${zh} 未应答 Deck，但没有其他故障迹象。请检查主机负载、业务是否正常，以及 Deck 与主机之间的网络。`,
    },
  };
}

function* checkSlowStart(state: ClusterState): Candidates {
  if (!canElect(state) || hasFailedElection(state)) return;
  const nodes = freeNodes(state, 'starting', 'running', 'slow').filter(
    (node) => (node.condition === 'starting' || node.inContact === 'no') && !isComing(state, node),
  );
  if (nodes.length === 0) return;
  const { en, zh, has } = withSites(nodes);
  const step = {
    ...nodeTask(state, nodes),
    label: { en: `Read the log of ${fewNodes(nodes).en}`, zh: `查看 ${fewNodes(nodes).zh} 的日志` },
    why: {
      en: `${en} ${has} not come online. If the log shows recovery or a redo log replay, let it finish. Otherwise fix the error that it shows, check that no firewall blocks its TCP or UDP traffic, and restart it.`,
      zh: `${zh} 迟迟未上线。如果日志显示正在恢复或回放 redo log，请等待其完成；否则请排除日志中的错误，确认防火墙未拦截其 TCP 或 UDP 通信，然后重启。`,
    },
  };
  yield orElse(state, step, restart(state, nodes));
}

export function* repairNodes(state: ClusterState): Candidates {
  yield* checkSilence(state);
  for (const alike of groupBy(unstartable(state), ({ startProblem }) => startProblem?.message.en).values())
    yield* fixStart(state, alike);
  yield* endHungProcess(state);
  yield* checkSlowStart(state);
}

export function* repairElection(state: ClusterState): Candidates {
  if (!hasFailedElection(state)) return;
  const controllers = state.nodes.filter(holdsMetadata).filter(isAlive);
  const { en, zh } = withSites(controllers);
  yield {
    ...nodeTask(state, controllers),
    label: { en: 'Check why no leader is elected', zh: '排查无法选出 leader 的原因' },
    why: {
      en: `Check that ${en} can reach each other on these ports over TCP and UDP, and read their logs. Never delete their Raft files.`,
      zh: `请检查 ${zh} 之间的这些端口（TCP 和 UDP）是否互通，并查看它们的日志。切勿删除 Raft 文件。`,
    },
    otherwise: {
      ...operation('restart'),
      label: { en: 'Restart the cluster', zh: '重启集群' },
      why: {
        en: 'If the network is sound, a restart begins a new election.',
        zh: '如果网络正常，重启可以重新发起选举。',
      },
    },
  };
}
