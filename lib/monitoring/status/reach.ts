import type { Text } from '@/lib/core/text';
import type { NodeStatus } from './types';

/** Returns whether Deck sees no node running, but cannot tell that the cluster is down. */
export const isOutOfReach = (nodes: NodeStatus[]): boolean =>
  nodes.some(({ health }) => health === 'unreachable') && !nodes.some(({ health }) => health === 'running');

export const outOfReach: Text = {
  en: 'Deck cannot reach any running node. DolphinDB may still be running, so check the hosts, the network and any jump host.',
  zh: 'Deck 连接不到任何运行中的节点。DolphinDB 可能仍在运行，请检查主机、网络和跳板机。',
};
