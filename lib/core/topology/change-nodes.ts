import type { Text } from '@/lib/core/text';
import { raftSettings } from './change-nodes-raft';
import { isInPlace, specWithSites } from './change-sites';
import type { NewNode, NodeChange } from './node-change';
import { isWorker, namesOf, nodesOf, nodesOn } from './nodes';
import type { ClusterSpec, NodeSpec } from './spec';

export type { NewNode, NodeChange };

/**
 * How a change takes effect: `online` at once through the leader; `restart` when the controllers next start;
 * `full-stop` with the whole cluster stopped.
 */
export type ChangeMethod = 'online' | 'restart' | 'full-stop';

/** Returns the nodes that a change removes, including moved ones. */
export function removedNodes(spec: ClusterSpec, nodeChange: NodeChange): NodeSpec[] {
  return spec.nodes.filter(({ alias }) => nodeChange.remove.includes(alias));
}

/** Returns the nodes that a change removes and adds again under the same alias, before and after the move. */
export function movedNodes(
  spec: ClusterSpec,
  { add, remove, addresses }: NodeChange,
): { from: NodeSpec; to: NewNode }[] {
  if (addresses) return [];
  return add.flatMap((to) => {
    const from = spec.nodes.find(({ alias, role }) => alias === to.alias && role === to.role);
    return from && from.host !== to.host && remove.includes(to.alias) ? [{ from, to }] : [];
  });
}

/** Returns the nodes that a change removes and does not move. */
export function leavingNodes(spec: ClusterSpec, nodeChange: NodeChange): NodeSpec[] {
  if (isInPlace(nodeChange)) return [];
  const moved = new Set(movedNodes(spec, nodeChange).map(({ to }) => to.alias));
  return removedNodes(spec, nodeChange).filter(({ alias }) => !moved.has(alias));
}

/** Returns the spec after the change: new nodes last, without empty hosts or the lines of removed nodes. Idempotent. */
export function changedSpec(spec: ClusterSpec, nodeChange: NodeChange): ClusterSpec {
  if (isInPlace(nodeChange)) return specWithSites(spec, nodeChange);
  const kept = spec.nodes.filter(({ alias }) => !nodeChange.remove.includes(alias));
  const known = new Set(kept.map(({ alias }) => alias));
  const nodes = [...kept, ...nodeChange.add.filter(({ alias }) => !known.has(alias))];
  const moved = new Set(movedNodes(spec, nodeChange).map(({ to }) => to.alias));
  const left = removedNodes(spec, nodeChange).map(({ host }) => host);
  const emptied = (address: string) => left.includes(address) && !nodes.some((node) => node.host === address);
  const hosts = spec.hosts.filter(({ address }) => !emptied(address));
  const joining = nodeChange.hosts.filter(({ address }) => !hosts.some((host) => host.address === address));
  const fresh = nodeChange.settings?.filter(({ qualifier }) => !known.has(qualifier)) ?? [];
  return {
    ...spec,
    ...(nodeChange.ha !== undefined && { ha: nodeChange.ha }),
    ...(nodeChange.ha && { controllerSettings: { ...spec.controllerSettings, ...raftSettings(spec) } }),
    hosts: [...hosts, ...joining],
    nodes,
    nodeSettings: [
      ...spec.nodeSettings.filter(
        ({ qualifier }) =>
          qualifier === undefined || moved.has(qualifier) || !nodeChange.remove.includes(qualifier),
      ),
      ...fresh,
    ],
  };
}

/** Returns the aliases on a host that must go when its agent goes. */
export function ledBy(spec: ClusterSpec, agent: NodeSpec): string[] {
  return nodesOn(spec, agent.host)
    .filter(isWorker)
    .map(({ alias }) => alias);
}

/** Returns these aliases, and those of the nodes that the agents among them start. */
export function withLedNodes(spec: ClusterSpec, aliases: readonly string[]): string[] {
  const agents = nodesOf(spec, 'agent').filter(({ alias }) => aliases.includes(alias));
  return [...new Set([...aliases, ...agents.flatMap((agent) => ledBy(spec, agent))])];
}

/** Returns how the change takes effect, with the reasons. */
export function changeMethod(
  spec: ClusterSpec,
  nodeChange: NodeChange,
): { way: ChangeMethod; reasons: Text[] } {
  if (isInPlace(nodeChange)) return { way: 'full-stop', reasons: [] };
  const removed = removedNodes(spec, nodeChange);
  const of = (nodes: readonly NodeSpec[], ...roles: string[]) =>
    nodes.filter(({ role }) => roles.includes(role));
  const moved = movedNodes(spec, nodeChange);
  const stays = ({ alias }: { alias: string }) => moved.some(({ to }) => to.alias === alias);
  const controllers = [...of(nodeChange.add, 'controller'), ...of(removed, 'controller')].filter(
    (each) => !stays(each),
  );
  const reasons: Text[] = [];
  if (nodeChange.ha !== undefined) reasons.push(otherControllers(nodeChange));
  else if (controllers.length > 0) reasons.push(fullStopReason(controllers));
  if (moved.length > 0 || reasons.length > 0) return { way: 'full-stop', reasons };
  const joining = of(nodeChange.add, 'agent', 'datanode', 'computenode');
  if (joining.length > 0) {
    reasons.push({
      en: `When you apply this change, the leader controller adds ${namesOf(joining)} to the cluster immediately, without downtime.`,
      zh: `应用此变更后，leader 会立即将 ${namesOf(joining, 'zh')} 加入集群，无需停机。`,
    });
  }
  const compute = of(removed, 'computenode');
  if (compute.length > 0) {
    reasons.push({
      en: `Deck stops and then removes ${namesOf(compute)}. Removing a compute node takes effect immediately, and the cluster keeps running.`,
      zh: `Deck 会先停止 ${namesOf(compute, 'zh')}，再将其移除。移除计算节点立即生效，集群无需停机。`,
    });
  }
  const later = of(removed, 'datanode', 'agent');
  if (later.length === 0) return { way: 'online', reasons };
  reasons.push({
    en: `Deck removes ${namesOf(later)} from cluster.nodes immediately. However, each controller keeps listing removed nodes until it restarts.`,
    zh: `Deck 会立即从 cluster.nodes 中删除 ${namesOf(later, 'zh')}，但各控制节点在重启之前仍会列出已移除的节点。`,
  });
  return { way: 'restart', reasons };
}

function otherControllers({ add, remove, ha }: NodeChange): Text {
  const names = namesOf(add.filter(({ role }) => role === 'controller'));
  const left = remove.join(', ');
  return ha
    ? {
        en: `The new controllers (${names}) form a Raft group that replaces the current controller (${left}). The new controllers rebuild the cluster’s metadata from the data nodes.`,
        zh: `新控制节点 ${names} 将组成 Raft 组，取代当前的控制节点 ${left}，并根据数据节点上的信息重建集群元数据。`,
      }
    : {
        en: `The original controller, ${names}, will manage the cluster alone again, using the files and metadata that it still has. Deck will remove the other controllers: ${left}.`,
        zh: `原控制节点 ${names} 将使用其保留的文件和元数据，重新单独管理集群。Deck 会移除其他控制节点：${left}。`,
      };
}

function fullStopReason(controllers: { alias: string }[]): Text {
  return {
    en: `Adding or removing controllers (${namesOf(controllers)}) changes the Raft group, which requires stopping the whole cluster.`,
    zh: `添加或移除控制节点（${namesOf(controllers, 'zh')}）会改变 Raft 组的成员，因此需要停止整个集群。`,
  };
}

/** Returns the controllers that must restart before a `restart` change takes effect. */
export function controllersToRestart(spec: ClusterSpec, nodeChange: NodeChange): string[] {
  if (changeMethod(spec, nodeChange).way !== 'restart') return [];
  return nodesOf(changedSpec(spec, nodeChange), 'controller').map(({ alias }) => alias);
}
