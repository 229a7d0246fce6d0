import { isLoopback } from '@/lib/core/lint/addresses';

/** Returns a host with its node address, which config files, nodes and Deck use to reach its nodes. The SSH address may differ. */
export function forNodes<T extends { address: string; nodeAddress: string | null }>(host: T): T {
  return { ...host, address: host.nodeAddress ?? host.address };
}

/** Returns whether a host's node ports are reached through SSH: by choice, or because the nodes use a loopback address. */
export const isThroughSsh = (host: {
  address: string;
  nodeAddress?: string | null | undefined;
  nodePorts: string;
}): boolean => host.nodePorts === 'ssh' || (isLoopback(host.nodeAddress ?? '') && !isLoopback(host.address));
