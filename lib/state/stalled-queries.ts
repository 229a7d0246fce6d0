// Nodes that are alive, but return no query.
import type { Remedy, Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';
import type { Incident } from './answers';
import { isServing } from './condition';
import type { ClusterState, NodeState } from './types';
import { fewNodes } from './wording';

export const STALL_REMEDY: Remedy = {
  en: 'Open the running jobs, and cancel the queries that occupy the workers. If only a few run, raise webWorkerNum later. Do not restart the node: it would lose its work, and the same queries would return.',
  zh: '请查看运行中的作业，取消占用工作线程的查询；若运行中的查询很少，请事后调大 webWorkerNum。请勿重启节点：重启会丢失其上的工作，而相同的查询还会再来。',
  targets: ['page jobs'],
};

const NOTE: Text = {
  en: 'The nodes are running and answer urgent calls, so their workers are probably all taken, and clients may be waiting too. If only the web workers are taken, other clients are not affected.',
  zh: '节点仍在运行且能应答紧急调用，其工作线程很可能已被占满，客户端可能也在等待。若被占满的只是 Web 工作线程，则其他客户端不受影响。',
};

const WEB_NOTE: Text = {
  en: 'Deck’s queries share a single web worker, which one long query can take. This says nothing about other clients.',
  zh: 'Deck 的查询共用唯一的 Web 工作线程，一个长查询即可将其占满。这并不能说明其他客户端的状况。',
};

interface Stall extends Pick<Incident, 'cause' | 'title'> {
  nodes: NodeState[];
  notes: Text[];
  since: number;
  level: 'critical' | 'warning' | undefined;
}

export function stalledQueries(state: ClusterState): Stall[] {
  const nodes = state.nodes.filter(({ stallsQueries }) => stallsQueries);
  if (nodes.length === 0) return [];
  const { en, zh } = fewNodes(nodes);
  const isAll = state.nodes.every((node) => !holdsData(node) || !isServing(node) || node.stallsQueries);
  const title = { en: `Queries on ${en} do not return`, zh: `${zh} 上的查询没有返回` };
  const since = state.memory?.stalledSince ?? state.at;
  const stall = { cause: 'queries-stalled', nodes, since } as const;
  if (nodes.every(({ sharesWebWorker }) => sharesWebWorker)) {
    const own = { en: `Deck’s queries on ${en} do not return`, zh: `Deck 在 ${zh} 上的查询没有返回` };
    return [{ ...stall, title: own, notes: [WEB_NOTE], level: 'warning' }];
  }
  return [{ ...stall, title, notes: [NOTE], level: isAll ? 'critical' : undefined }];
}
