import { hasMajority } from '@/lib/core/topology/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { Answer, ClusterState } from './types';

export interface Quorum {
  /** The aliases of the controllers that are in contact with each other. */
  inContact: string[];
  total: number;
  majority: Answer;
}

/** Returns the quorum that is left `without` some nodes. It does not matter which controllers Deck reaches. */
export function quorumOf({ nodes }: Pick<ClusterState, 'nodes'>, without: readonly string[] = []): Quorum {
  const controllers = nodes.filter(holdsMetadata);
  const total = controllers.length;
  const possible = controllers.filter(
    ({ alias, inContact }) => inContact !== 'no' && !without.includes(alias),
  );
  const inContact = possible.flatMap((node) => (node.inContact === 'yes' ? node.alias : []));
  if (hasMajority(inContact.length, total)) return { inContact, total, majority: 'yes' };
  return { inContact, total, majority: hasMajority(possible.length, total) ? 'unknown' : 'no' };
}
