import type { ClientNode } from '@/lib/core/clients/snippets';
import { addressProblem, isIpv6, isLoopback } from '@/lib/core/topology/address';
import { holdsData, runsQueries } from '@/lib/core/topology/roles';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { isConfiguredForHttps, publicNamesOf } from './https';

/** `publicName` is free text, and other machines cannot use a loopback or wildcard address. */
const isUsable = (name: string): boolean =>
  !isLoopback(name) && !['0.0.0.0', '::'].includes(name) && (isIpv6(name) || !addressProblem(name));

/** Returns the nodes that clients connect to, data nodes first. Containers use their host's ports (ADR 029). */
export function clientNodes(
  spec: ClusterSpec,
  servesHttps = (node: NodeSpec): boolean => isConfiguredForHttps(spec, node),
): ClientNode[] {
  const nodes = new Set([...spec.nodes.filter(holdsData), ...spec.nodes.filter(runsQueries)]);
  return [...nodes].map((node) => {
    const names = publicNamesOf(spec, node).map((name) => name.replace(/^\[(.*)]$/, '$1'));
    const hosts = new Set([...names.filter(isUsable), node.host]);
    const [address = '', ...otherAddresses] = [...hosts].map(
      (host) => `${isIpv6(host) ? `[${host}]` : host}:${node.port}`,
    );
    const { alias, role, computeGroup } = node;
    return { alias, role, address, otherAddresses, https: servesHttps(node), computeGroup };
  });
}
