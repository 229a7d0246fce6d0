// How the picture of a cluster arranges its hosts and nodes.
import { groupBy } from '@/lib/core/group-by';

export interface PictureHost {
  address: string;
  name?: string | undefined;
}

export interface HostCard<N> {
  address: string;
  shown: N[];
  /** Behind a fold, because there are too many to show. */
  folded: N[];
}

/** Up to these numbers, everything is shown and stays in its place. */
const MOST_HOSTS = 8;
const MOST_NODES = 8;

const ROLES = ['controller', 'single', 'agent', 'datanode', 'computenode', 'unknown'];

/**
 * Returns a card for each host that has nodes. In a large cluster, only the notable nodes are shown, and their hosts
 * come first.
 */
export function cardsOf<N extends { host: string; role: string }>(
  hosts: PictureHost[],
  nodes: N[],
  isNotable: (node: N) => boolean,
): HostCard<N>[] {
  const byHost = groupBy(nodes, ({ host }) => host);
  const addresses = [...new Set([...hosts.map(({ address }) => address), ...byHost.keys()])].filter((each) =>
    byHost.has(each),
  );
  const isLarge = addresses.length > MOST_HOSTS;
  const cards = addresses.map((address) => {
    const own = [...(byHost.get(address) ?? [])].sort(
      (a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role),
    );
    const isShown = isLarge || own.length > MOST_NODES ? isNotable : () => true;
    return {
      address,
      shown: own.filter(isShown),
      folded: own.filter((node) => !isShown(node)),
    };
  });
  return isLarge ? cards.sort((a, b) => b.shown.length - a.shown.length) : cards;
}
