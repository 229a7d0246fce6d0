// Which values the console sets on running nodes without being asked.
import 'server-only';
import pMap from 'p-map';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { OnlineOffer } from '@/lib/cluster/revisions/types';
import { isAppError } from '@/lib/core/errors/errors';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { type OnlineNode, prepareChange } from './online-value';
import { onOnlineNode } from './set-online';

const NODES_AT_ONCE = 16;
const GB = 2 ** 30;
/** A node whose new limit is this close to its use could run out of memory at once. */
const MAX_USED_SHARE = 0.8;

async function isSafe(node: OnlineNode, offer: OnlineOffer): Promise<boolean> {
  try {
    const { before } = await prepareChange(node, offer);
    if (offer.name !== 'maxMemSize' || Number(offer.value) >= Number(before)) return true;
    return Number(await node.listed('memoryUsed')) < Number(offer.value) * GB * MAX_USED_SHARE;
  } catch (error) {
    if (isAppError(error) && error.code === 'CONFIG-NOT-ONLINE') return false;
    throw error;
  }
}

/** Returns the offers, each with only the nodes that can take it safely now. The others wait for a restart. */
export async function safeOffers(cluster: ResolvedCluster, offers: OnlineOffer[]): Promise<OnlineOffer[]> {
  const takenBy = async (node: NodeArgs): Promise<[string, OnlineOffer[]]> => {
    const own = offers.filter(({ aliases }) => aliases.includes(node.alias));
    if (own.length === 0) return [node.alias, []];
    const safe = await onOnlineNode({ clusterId: cluster.id, node }, async (online) => {
      const found: OnlineOffer[] = [];
      for (const offer of own) if (await isSafe(online, offer)) found.push(offer);
      return found;
    }).catch((error: unknown) => {
      if (isDdbError(error) || isAppError(error)) return [];
      throw error;
    });
    return [node.alias, safe];
  };
  const nodes = cluster.installations.flatMap(nodesIn);
  const taken = new Map(await pMap(nodes, takenBy, { concurrency: NODES_AT_ONCE }));
  return offers
    .map((offer) => ({
      ...offer,
      aliases: offer.aliases.filter((alias) => taken.get(alias)?.includes(offer)),
    }))
    .filter(({ aliases }) => aliases.length > 0);
}
