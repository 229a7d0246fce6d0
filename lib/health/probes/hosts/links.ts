// Asks the hosts about the nodes that Deck or the leader has lost sight of.
import 'server-only';
import { askPeer } from '@/lib/cluster/observe/peers';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { groupBy } from '@/lib/core/group-by';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { type Links, sightingsOf } from '@/lib/monitoring/probes/sightings';
import type { ClusterPoller } from '@/lib/monitoring/status/poller';
import type { NodeStatus } from '@/lib/monitoring/status/types';

const MOST_WITNESSES = 8;

/** Returns the nodes of which the poller cannot tell whether the others reach them. A run explains those in `busy`. */
export function nodesInDoubt({ status, inventory }: ClusterPoller, busy: ReadonlySet<string>): NodeArgs[] {
  const { hosts } = sightingsOf(inventory.id);
  const running = status?.nodes.filter(({ health }) => health === 'running') ?? [];
  // No heartbeat shows whether the nodes of such a host could join.
  const isIdle = (host: string): boolean =>
    busy.size === 0 && running.some(holdsMetadata) && !running.some((node) => node.host === host);
  const isInDoubt = ({ alias, host, health, hidden }: NodeStatus, { hostId, role }: NodeArgs): boolean => {
    // A heartbeat shows only that the node can send.
    if (hidden) return true;
    // The round's test of the connections leaves out a host without SSH.
    if (health === 'running' && role === 'datanode' && hosts.get(hostId)?.error) return true;
    if (health === 'running') return !status?.leader && busy.size === 0;
    // A firewall may refuse only Deck's connections.
    if (health === 'stopped') return hosts.get(hostId)?.error !== undefined || isIdle(host);
    return health !== 'unknown' && (health === 'unreachable' || !busy.has(alias));
  };
  return (status?.nodes ?? []).flatMap((node) => {
    const args = inventory.nodeArgs.get(node.alias);
    return args && isInDoubt(node, args) ? args : [];
  });
}

/** Has some hosts connect to these nodes and to the controllers. */
export async function testLinks({ status, inventory }: ClusterPoller, doubted: NodeArgs[]): Promise<Links> {
  const at = Date.now();
  const all = [...inventory.nodeArgs.values()];
  const targets = [...new Set([...all.filter(holdsMetadata), ...doubted])];
  const byHost = groupBy(status?.nodes ?? [], ({ host }) => host);
  const canAsk = ({ hostId, address }: NodeArgs): boolean => {
    const own = byHost.get(address) ?? [];
    const { at: seenAt = 0, error } = sightingsOf(inventory.id).hosts.get(hostId) ?? {};
    const isSilent =
      own.some(({ health }) => health === 'unreachable') ||
      (own.every(({ hidden }) => hidden) && own.some(({ since }) => since > seenAt));
    return !inventory.watchedOnly?.includes(hostId) && !isSilent && !error;
  };
  /** A node that runs shows that the test works. Containers may reach a port that their host does not. */
  const ownTargets = (address: string): NodeArgs[] => {
    const running = byHost.get(address)?.filter(({ health }) => health === 'running') ?? [];
    const control = running.find(({ hidden }) => !hidden);
    return running.flatMap((node) => {
      const args = inventory.nodeArgs.get(node.alias);
      return args && (node === control || (node.hidden && !args.project)) ? args : [];
    });
  };
  const witnesses = [...groupBy([...targets, ...all].filter(canAsk), ({ hostId }) => hostId).values()];
  const results = witnesses.slice(0, MOST_WITNESSES).map(async ([{ hostId, address }]) => {
    const others = targets.filter((node) => node.hostId !== hostId);
    const own = status?.nodes.some(({ hidden }) => hidden) ? ownTargets(address) : [];
    return [address, await askPeer(hostId, [...others, ...own])] as const;
  });
  return { at, from: new Map(await Promise.all(results)) };
}
