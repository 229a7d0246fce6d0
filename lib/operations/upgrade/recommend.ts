import { forbids } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import { placementsOf } from '@/lib/core/topology/replicas';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { compatibilityOf, isSameRelease } from './checks/compatibility';
import type { NodeFacts } from './checks/facts';
import { rollingHosts, rollingRules } from './checks/rolling';
import type { MethodAdvice } from './view';

/** What Deck knows without asking the cluster. */
export interface KnownCluster {
  spec: ClusterSpec;
  nodes: NodeFacts[];
  /** The last replica check found chunks that lack a good replica. */
  lacksReplicas: boolean;
}

const oneHost: Text = {
  en: 'This cluster’s replica settings let data exist on only one host. That data is unavailable while its host is being upgraded',
  zh: '按该集群的副本配置，部分数据可能仅存于一台主机。升级该主机期间，这些数据不可用',
};
const damaged: Text = {
  en: 'The last replica check found problems, so some data may be unavailable while a host is being upgraded. See Data → Replicas',
  zh: '上次副本检查发现问题，升级某台主机期间部分数据可能不可用。请查看“数据 → 副本”',
};
const unrated: Text = {
  en: 'Deck does not know whether these two versions can run together. Different releases usually cannot',
  zh: 'Deck 无法确定这两个版本能否同时运行。不同的发行版本通常不能',
};
const patch: Text = {
  en: 'Patches of one release can usually run together',
  zh: '同一发行版本的补丁通常可以同时运行',
};

function mayHoldEveryReplica(spec: ClusterSpec, address: string): boolean {
  return placementsOf(spec).every(
    ({ copies, groups }) =>
      groups.filter((group) => group.some(({ host }) => host === address)).length >= copies,
  );
}

/** Recommends a rolling upgrade if its checks should pass and clients can read and write throughout. Pure. */
export function recommendMethod(
  { spec, nodes, lacksReplicas }: KnownCluster,
  from: string,
  to: string,
): MethodAdvice {
  if (!capabilitiesOf(spec).rolling) return { method: 'own', cannotRoll: true };
  const { group, level, online, factor } = rollingRules;
  const hosts = rollingHosts(spec);
  const refusal = [...group({ hosts }), ...level({ from: { version: from }, to: { version: to } })].find(
    forbids,
  );
  if (refusal) return { method: 'own', note: refusal.message, cannotRoll: true };
  const isRated = compatibilityOf(from, to).isComplete;
  const replicationFactor = Number(spec.controllerSettings.dfsReplicationFactor) || 2;
  const against =
    (!isRated && !isSameRelease(from, to) && unrated) ||
    (hosts.some(({ host }) => mayHoldEveryReplica(spec, host)) && oneHost) ||
    [...factor({ hosts, replicationFactor }), ...online({ nodes })][0]?.message ||
    (lacksReplicas && damaged);
  return against ? { method: 'own', note: against } : { method: 'rolling', ...(!isRated && { note: patch }) };
}
