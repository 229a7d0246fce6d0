import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hasMajority } from '@/lib/core/topology/majority';
import { movedNodes, type NodeChange, removedNodes } from './change-nodes';
import { nodesOf } from './nodes';
import type { ClusterSpec } from './spec';

/** Returns findings about the controllers that remain after a change. `after` is the resulting cluster. */
export function* controllerFindings(
  spec: ClusterSpec,
  after: ClusterSpec,
  nodeChange: NodeChange,
): Iterable<Finding> {
  const changed = [...nodeChange.add, ...removedNodes(spec, nodeChange)].filter(
    ({ role }) => role === 'controller',
  );
  if (changed.length === 0) return;
  const count = nodesOf(after, 'controller').length;
  if (!after.ha && nodeChange.ha === false) return;
  if (!after.ha) {
    const moves = movedNodes(spec, nodeChange).some(({ to }) => to.role === 'controller');
    if (moves) {
      yield finding.error('SETUP-MOVE-CONTROLLER', {
        en: 'You cannot move the cluster’s only controller. Enable high availability first, then move the controller',
        zh: '单控制节点不能迁移，请先启用高可用，再进行迁移',
      });
      return;
    }
    yield finding.error('V-TOP-10', {
      en: 'A cluster without high availability has exactly one controller. To add more, enable high availability',
      zh: '非高可用集群只能有一个控制节点；如需增加，请启用高可用',
    });
    return;
  }
  if (count < 3)
    yield finding.error('V-TOP-11', {
      en: `A high-availability cluster needs at least 3 controllers, not ${count}`,
      zh: `高可用集群至少需要 3 个控制节点，变更后为 ${count} 个`,
    });
  if (count % 2 === 0)
    yield finding.error('V-TOP-12', {
      en: `The number of controllers must be odd, not ${count}`,
      zh: `控制节点的数量必须为奇数，变更后为 ${count}`,
    });
  // When high availability is enabled, all controllers are new and rebuild from the data nodes.
  if (!nodeChange.ha) yield* metadataFindings(spec, after);
}

/**
 * New controllers start without metadata. If they formed a majority, Raft would let them elect a leader, which
 * would erase the others' metadata.
 */
function* metadataFindings(spec: ClusterSpec, after: ClusterSpec): Iterable<Finding> {
  const all = nodesOf(after, 'controller');
  const known = new Set(nodesOf(spec, 'controller').map(({ alias }) => alias));
  const fresh = all.filter(({ alias }) => !known.has(alias)).length;
  if (hasMajority(all.length - fresh, all.length)) return;
  yield finding.error('SETUP-METADATA', {
    en: `After this change, ${fresh} of the ${all.length} controllers would be new and have no metadata. The new controllers could elect one of themselves as Raft leader, and you would then lose databases, users and permissions. Replace fewer than half of the controllers at a time`,
    zh: `变更后，${all.length} 个控制节点中将有 ${fresh} 个是没有元数据的新节点。新节点可能当选 leader，导致库表、用户和权限丢失。每次更换的控制节点须少于半数`,
  });
}
