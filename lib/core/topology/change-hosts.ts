import { suggestNode } from './change-nodes-defaults';
import { type Claims, noClaims, onFreePorts } from './claims';
import { nodesOf } from './nodes';
import type { ClusterSpec, Role } from './spec';

function freeName(prefix: string, taken: string[]): string {
  let i = 1;
  while (taken.includes(`${prefix}${i}`)) i += 1;
  return `${prefix}${i}`;
}

function addNode(spec: ClusterSpec, role: Role, host: string): ClusterSpec {
  const aliases = spec.nodes.map(({ alias }) => alias);
  const node = { ...suggestNode(spec, role, host), alias: freeName(role, aliases) };
  return { ...spec, nodes: [...spec.nodes, node] };
}

/** A new host gets an agent, a data node and a compute node, plus a controller if the HA group has fewer than three. */
function addHost(spec: ClusterSpec, address: string): ClusterSpec {
  const roles: Role[] = ['agent', 'datanode', 'computenode'];
  if (spec.ha && nodesOf(spec, 'controller').length < 3) roles.unshift('controller');
  const names = spec.hosts.map(({ name }) => name);
  const withHost = { ...spec, hosts: [...spec.hosts, { name: freeName('P', names), address }] };
  return roles.reduce((next, role) => addNode(next, role, address), withHost);
}

/**
 * Returns the spec for a new host list: remaining hosts keep their nodes, removed hosts lose theirs, and new
 * hosts get the defaults. On a port conflict all nodes move to free ports together, or only the new ones once
 * deployment has started.
 */
export function refreshSpecHosts(
  spec: ClusterSpec,
  addresses: string[],
  claims: Claims = noClaims,
): ClusterSpec {
  const kept: ClusterSpec = {
    ...spec,
    hosts: spec.hosts.filter((h) => addresses.includes(h.address)),
    nodes: spec.nodes.filter((n) => addresses.includes(n.host)),
  };
  const joining = addresses.filter((a) => !kept.hosts.some((h) => h.address === a));
  const all = joining.reduce(addHost, kept);
  const order = (address: string) => addresses.indexOf(address);
  const hosts = [...all.hosts].sort((a, b) => order(a.address) - order(b.address));
  if (joining.length === 0) return { ...all, hosts };
  const staying = claims.begun ? kept.nodes.length : 0;
  const nodes = [...all.nodes.slice(0, staying), ...onFreePorts(all.nodes.slice(staying), claims)];
  return { ...all, hosts, nodes };
}
