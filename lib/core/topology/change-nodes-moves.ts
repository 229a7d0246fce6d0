import { changedSpec, type NodeChange } from './change-nodes';
import { suggestNode } from './change-nodes-defaults';
import { type Claims, noClaims, portOwners } from './claims';
import { isWorker, nextFreePort, nodesOn } from './nodes';
import type { ClusterSpec, HostSpec } from './spec';

/**
 * Returns a change that moves these nodes to other hosts, round-robin within each role. A host without an agent
 * gets one. Nodes keep their ports if those are free.
 */
export function withMoves(
  spec: ClusterSpec,
  nodeChange: NodeChange,
  { aliases, hosts }: { aliases: readonly string[]; hosts: readonly HostSpec[] },
  claims: Claims = noClaims,
): NodeChange {
  const ownerOf = portOwners(claims);
  const known = new Set([...spec.hosts, ...nodeChange.hosts].map(({ address }) => address));
  const next = {
    ...nodeChange,
    hosts: [...nodeChange.hosts, ...hosts.filter(({ address }) => !known.has(address))],
  };
  const taken = new Map<string, number>();
  for (const { settings: _, ...node } of spec.nodes.filter(({ alias }) => aliases.includes(alias))) {
    const turn = taken.get(node.role) ?? 0;
    const host = hosts[turn % hosts.length]?.address;
    taken.set(node.role, turn + 1);
    if (host === undefined || host === node.host) continue;
    next.remove = [...next.remove.filter((alias) => alias !== node.alias), node.alias];
    const add = next.add.filter(({ alias }) => alias !== node.alias);
    const after = changedSpec(spec, { ...next, add });
    const isClaimed = (port: number): boolean => ownerOf({ host, port }) !== undefined;
    const isFree = !isClaimed(node.port) && !nodesOn(after, host).some(({ port }) => port === node.port);
    const port = isFree ? node.port : nextFreePort(after, host, node.port, isClaimed);
    next.add = [...add, { ...node, host, port }];
  }
  return { ...next, add: [...next.add, ...missingAgents(spec, next, claims)] };
}

/** Returns an agent for each host that would have data or compute nodes without one. */
export function missingAgents(spec: ClusterSpec, nodeChange: NodeChange, claims: Claims): NodeChange['add'] {
  const ownerOf = portOwners(claims);
  const after = changedSpec(spec, nodeChange);
  const added: NodeChange['add'] = [];
  for (const { address } of after.hosts) {
    const nodes = nodesOn(after, address);
    if (!nodes.some(isWorker) || nodes.some(({ role }) => role === 'agent')) continue;
    // Do not reuse the alias of a node in the current cluster.
    const all = { ...after, nodes: [...spec.nodes, ...after.nodes, ...added] };
    const avoid = (port: number): boolean => ownerOf({ host: address, port }) !== undefined;
    added.push(suggestNode(all, 'agent', address, { avoid }));
  }
  return added;
}
