import type { NewNode, NodeChange } from './change-nodes';
import { suggestNode } from './change-nodes-defaults';
import { type Claims, noClaims, portOwners } from './claims';
import { nodesOf } from './nodes';
import type { ClusterSpec, HostSpec } from './spec';

/**
 * Returns the change that enables high availability: one new controller on the old one's host and port, and
 * one on each of these hosts. None reuses the old alias, because metadata is stored by alias and the old
 * controller must stay usable.
 */
export function withHighAvailability(
  spec: ClusterSpec,
  hosts: readonly HostSpec[],
  claims: Claims = noClaims,
): NodeChange {
  const single = nodesOf(spec, 'controller')[0];
  if (!single) return { hosts: [], add: [], remove: [] };
  const ownerOf = portOwners(claims);
  const joining = hosts.filter(({ address }) => !spec.hosts.some((host) => host.address === address));
  const add: NewNode[] = [];
  for (const host of [single.host, ...hosts.map(({ address }) => address)]) {
    const avoid = (port: number) => ownerOf({ host, port }) !== undefined;
    const node = suggestNode({ ...spec, nodes: [...spec.nodes, ...add] }, 'controller', host, { avoid });
    add.push(host === single.host ? { ...node, port: single.port } : node);
  }
  return { hosts: joining, add, remove: [single.alias], ha: true };
}
