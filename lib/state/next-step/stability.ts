// Nodes that keep failing, or are slow. Another start would not help, so a person has to find the cause.
import type { Text } from '@/lib/core/text';
import { isEssential } from '../forecast';
import { instabilitiesOf } from '../stability';
import { STALL_REMEDY, stalledQueries } from '../stalled-queries';
import type { ClusterState, NodeState } from '../types';
import { fewNodes, sentences } from '../wording';
import { type Candidates, nodeTask } from './steps';

const AFTER_CRASHES: Text = {
  en: 'A start does not remove the cause of repeated crashes. Read the log just before each exit, and look for out-of-memory kills with “dmesg -T” on the host. Pause any job or query that runs each time.',
  zh: '启动节点并不能消除反复崩溃的原因。请查看每次退出前的日志，并在主机上用“dmesg -T”检查进程是否因内存不足被终止。若每次都在执行同一作业或查询，请先将其暂停。',
};

const AFTER_STALLS: Text = {
  en: 'On the hosts, look for swapping (vmstat 1), a saturated disk (iostat -x 1) and packet loss (ping, ip -s link). The logs show what ran at those times. A restart is unlikely to help.',
  zh: '请在主机上检查是否频繁换页（vmstat 1）、磁盘是否饱和（iostat -x 1）、网络是否丢包（ping、ip -s link），并在日志中查看当时执行的操作。重启通常无济于事。',
};

const AFTER_SILENCES: Text = {
  en: 'Try a query from a client, because only Deck’s own network may be at fault.',
  zh: '请先从客户端执行一次查询：故障可能只在 Deck 自身的网络。',
};

/** Returns what to add to a start of these nodes, if one of them keeps crashing. */
export const crashAdvice = (state: ClusterState, started: NodeState[]): Text | false =>
  instabilitiesOf(state).some(
    ({ cause, nodes }) => cause === 'node-crashing' && nodes?.some((node) => started.includes(node)),
  ) && AFTER_CRASHES;

export function* findInstability(state: ClusterState): Candidates {
  const all = instabilitiesOf(state);
  const worst = all.find(({ nodes }) => nodes?.some(isEssential)) ?? all[0];
  if (!worst) return;
  const { cause, title, isUnconfirmed, nodes = state.nodes.filter(isEssential) } = worst;
  yield {
    ...nodeTask(state, nodes, 'find-cause'),
    label: { en: `Find the cause of “${title.en}”`, zh: `排查 ${title.zh}的原因` },
    why: cause === 'node-crashing' ? AFTER_CRASHES : sentences(isUnconfirmed && AFTER_SILENCES, AFTER_STALLS),
  };
}

export function* findStalledQueries(state: ClusterState): Candidates {
  for (const { nodes } of stalledQueries(state))
    yield {
      ...nodeTask(state, nodes, 'find-cause'),
      href: `/clusters/${state.clusterId}/work`,
      label: {
        en: `Check the running jobs on ${fewNodes(nodes).en}`,
        zh: `检查 ${fewNodes(nodes).zh} 上运行中的作业`,
      },
      why: STALL_REMEDY,
    };
}

export function* findSlowness(state: ClusterState): Candidates {
  const nodes = state.nodes.filter(({ condition }) => condition === 'slow');
  if (nodes.length === 0) return;
  yield {
    ...nodeTask(state, nodes, 'find-cause'),
    href: `/clusters/${state.clusterId}/work`,
    label: { en: `Check the load on ${fewNodes(nodes).en}`, zh: `检查 ${fewNodes(nodes).zh} 的负载` },
    why: {
      en: 'Look for heavy queries and jobs, and cancel those that can wait. If there are none, check the host’s CPU, memory and disks.',
      zh: '请查找耗时的查询和作业，取消其中不紧急的。若没有，请检查主机的 CPU、内存和磁盘。',
    },
  };
}
