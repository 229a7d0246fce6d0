// Asks a cluster's hosts about each other. That needs no leader, and is never as old as a heartbeat.
import 'server-only';
import { reachedFrom } from '@/lib/cluster/installations/reached-from';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { pooledConnection } from '@/lib/cluster/revisions/read-files';
import { isLaunched } from '@/lib/core/topology/roles';
import type { Answer } from '@/lib/state/types';

const MOST_PEERS = 4;

export interface PeerReport {
  /** `unknown` if no peer could be asked. */
  seen: Answer;
  /** The aliases of the host's nodes whose ports a peer connected to. */
  listening: string[];
  /** No connection to any host worked, so a firewall may let only DolphinDB connect. */
  unproven?: boolean;
}

export async function askPeer(hostId: string, nodes: NodeArgs[]): Promise<Map<string, boolean>> {
  if (nodes.length === 0) return new Map();
  const connecting = pooledConnection(hostId);
  try {
    return await reachedFrom(connecting, nodes);
  } finally {
    (await connecting.catch(() => undefined))?.close();
  }
}

/** Returns by address whether the other hosts reach a node on each of these hosts. Does not ask those in `except`. Never throws on network errors. */
export async function askPeers(
  { installations }: Pick<ResolvedCluster, 'installations'>,
  addresses: string[],
  except: string[] = [],
): Promise<Map<string, PeerReport>> {
  const nodes = installations.flatMap(nodesIn).filter(({ address }) => addresses.includes(address));
  const peers = installations
    .filter(({ address, watchedOnly }) => !watchedOnly && ![...addresses, ...except].includes(address))
    .toSorted((a, b) => Number(!a.controller) - Number(!b.controller));
  const asked = [...new Set(peers.map(({ hostId }) => hostId))].slice(0, MOST_PEERS);
  // The peers also try each other, which shows whether the test works. A lone peer can only try itself.
  const witnesses = peers.flatMap(nodesIn).filter((node) => isLaunched(node) && asked.includes(node.hostId));
  const ask = (hostId: string): Promise<Map<string, boolean>> =>
    askPeer(hostId, [...nodes, ...witnesses.filter((node) => asked.length === 1 || node.hostId !== hostId)]);
  const results = nodes.length > 0 ? await Promise.all(asked.map(ask)) : [];
  const unproven = !results.some((reached) => [...reached.values()].includes(true));
  const reportOn = (address: string): PeerReport => {
    const own = nodes.flatMap((node) => (node.address === address ? node.alias : []));
    const listening = own.filter((alias) => results.some((reached) => reached.get(alias)));
    if (listening.length > 0) return { seen: 'yes', listening };
    const isTested = own.some((alias) => results.some((reached) => reached.has(alias)));
    return { seen: isTested ? 'no' : 'unknown', listening, unproven };
  };
  return new Map(addresses.map((address) => [address, reportOn(address)]));
}
