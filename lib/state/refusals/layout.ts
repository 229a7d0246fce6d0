import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { declareOrWait } from '@/lib/core/topology/change-nodes-gone';
import { capabilitiesOf, type LayoutCapabilities } from '@/lib/core/topology/roles';
import { rowOf } from '../operation-table';
import type { NodeState } from '../types';

interface Layout {
  nodes: readonly Pick<NodeState, 'role'>[];
  containerized?: boolean | undefined;
}

const onlyStandalone = finding.error('LAYOUT-UNSUPPORTED', {
  en: 'This operation applies only to a standalone server.',
  zh: '此操作仅适用于单节点。',
  remedy: { en: 'To grow a cluster, add nodes to it.', zh: '如需扩容集群，请添加节点。' },
});

const onlyClusters = finding.error('LAYOUT-UNSUPPORTED', {
  en: 'This operation needs several nodes, and a standalone server has only one.',
  zh: '此操作需要多个节点，不适用于单节点。',
  remedy: {
    en: 'To restart the server, use a normal restart. For more nodes, move it to a cluster.',
    zh: '如需重启，请使用普通重启；如需更多节点，请迁移到集群。',
  },
});

const notInContainers = finding.error('CONTAINER-NOT-YET', {
  en: 'Deck does not support this operation for clusters in containers yet.',
  zh: 'Deck 暂不支持对容器中的集群执行此操作。',
  remedy: {
    en: 'Make this change yourself with Docker Compose on the hosts. For the operations that Deck supports, see the manual’s page about containers.',
    zh: '请在主机上直接使用 Docker Compose 完成。Deck 支持的操作见手册中关于容器的页面。',
  },
});

const lacking = (capability: keyof LayoutCapabilities): Finding =>
  capability === 'moveToCluster' ? onlyStandalone : onlyClusters;

export function layoutRefusals(cluster: Layout, operation: string): Finding[] {
  const { layout, noContainers } = rowOf(operation);
  if (layout && !capabilitiesOf(cluster)[layout]) return [lacking(layout)];
  return noContainers && cluster.containerized
    ? [operation === 'recover-controller' ? { ...notInContainers, remedy: declareOrWait } : notInContainers]
    : [];
}

/** Throws LAYOUT-UNSUPPORTED unless the layout has this capability. */
export function requireCapability(layout: Layout, capability: keyof LayoutCapabilities): void {
  if (!capabilitiesOf(layout)[capability]) throw refusalOf([lacking(capability)]);
}

/** Throws LAYOUT-UNSUPPORTED, or CONTAINER-NOT-YET for what Deck cannot do in containers. */
export function requireSupport(operation: string, cluster: { spec: Layout; containerized?: boolean }): void {
  const refusals = layoutRefusals(
    { nodes: cluster.spec.nodes, containerized: cluster.containerized },
    operation,
  );
  if (refusals.length > 0) throw refusalOf(refusals);
}
