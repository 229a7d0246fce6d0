// What a cluster's layout means for any operation.
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors';
import { capabilitiesOf, type LayoutCapabilities } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';

/** The layouts that an operation applies to. */
export interface LayoutSupport {
  /** Also supports clusters in containers. Without this flag, the operation is rejected for them. */
  supportsContainers?: true;
  /** The operation is rejected for a layout that lacks this. */
  requires?: keyof LayoutCapabilities | undefined;
}

/** Throws LAYOUT-UNSUPPORTED unless the layout has this capability. */
export function requireCapability(spec: ClusterSpec, capability: keyof LayoutCapabilities): void {
  if (capabilitiesOf(spec)[capability]) return;
  if (capability === 'moveToCluster')
    throw new AppError('LAYOUT-UNSUPPORTED', {
      en: 'This operation applies only to a standalone server.',
      zh: '此操作仅适用于单节点。',
      remedy: { en: 'To grow a cluster, add nodes to it.', zh: '如需扩容集群，请添加节点。' },
    });
  throw new AppError('LAYOUT-UNSUPPORTED', {
    en: 'This operation needs several nodes, and a standalone server has only one.',
    zh: '此操作需要多个节点，不适用于单节点。',
    remedy: {
      en: 'To restart the server, use a normal restart. For more nodes, move it to a cluster.',
      zh: '如需重启，请使用普通重启；如需更多节点，请迁移到集群。',
    },
  });
}

/** Throws LAYOUT-UNSUPPORTED, or CONTAINER-NOT-YET for what Deck cannot do in containers. */
export function requireSupport(operation: LayoutSupport, cluster: ResolvedCluster): void {
  if (operation.requires) requireCapability(cluster.spec, operation.requires);
  if (operation.supportsContainers || !cluster.containerized) return;
  throw new AppError('CONTAINER-NOT-YET', {
    en: 'Deck does not support this operation for clusters in containers yet.',
    zh: 'Deck 暂不支持对容器中的集群执行此操作。',
    remedy: {
      en: 'Make this change yourself with Docker Compose on the hosts. For the operations that Deck supports, see the manual’s page about containers.',
      zh: '请在主机上直接使用 Docker Compose 完成。Deck 支持的操作见手册中关于容器的页面。',
    },
  });
}
