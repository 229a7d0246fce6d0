import type { Text } from '@/lib/core/text';
import type { ClusterState } from './types';
import { fewNodes } from './wording';

/** A cause that keeps no node out of service, and so explains no other problem. */
interface Slowness {
  cause: 'node-slow';
  level: 'info';
  title: Text;
  notes: Text[];
}

const NOTE: Text = {
  en: 'A slow node is alive and needs no restart. Check its load, and the network between Deck and its host.',
  zh: '响应慢的节点仍在运行，无需重启。请检查其负载，以及 Deck 与主机之间的网络。',
};

export function* slowNodes({ nodes }: ClusterState): Iterable<Slowness> {
  const slow = nodes.filter(({ condition }) => condition === 'slow');
  if (slow.length === 0) return;
  const { en, zh, is } = fewNodes(slow);
  const title = { en: `${en} ${is} slow to reply`, zh: `${zh} 响应慢` };
  yield { cause: 'node-slow', level: 'info', title, notes: [NOTE] };
}
