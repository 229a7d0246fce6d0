import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { SetupFacts } from './gather-facts';
import { changedCluster } from './target-cluster';

const before = ({ installations }: ResolvedCluster, at: ResolvedInstallation) =>
  installations.find(({ hostId, dir }) => hostId === at.hostId && dir === at.dir);

/** Returns whether a controller or agent is being added to an existing container installation that has no service for it. */
export function needsService(cluster: ResolvedCluster, at: ResolvedInstallation): boolean {
  const there = before(cluster, at);
  if (!there?.project) return false;
  return Boolean((at.controller && !there.controller) || (at.agent && !there.agent));
}

const shared = ({ address, project = '' }: ResolvedInstallation) =>
  finding.error('CONTAINER-SHARED', {
    en: `Deck cannot add a container on ${address}, because several DolphinDB installations there share one Docker Compose project (${project}).`,
    zh: `${address} 上有多套 DolphinDB 共用同一个 Docker Compose 项目（${project}），Deck 无法在该主机上添加容器。`,
    host: address,
    remedy: { en: 'Choose a different host for the node.', zh: '请为该节点选择其他主机。' },
  });

/** Returns the findings specific to containers. Pure. */
export function containerFindings(facts: SetupFacts): Finding[] {
  const { cluster, nodeChange, joining, earlier, findings } = facts;
  if (!cluster.containerized || findings.some(forbids)) return [];
  const after = changedCluster(cluster, nodeChange, [...cluster.hosts, ...joining], earlier);
  return after.installations.filter((at) => at.project !== at.dir && needsService(cluster, at)).map(shared);
}
