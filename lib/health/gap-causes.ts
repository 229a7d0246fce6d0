// Which incidents explain that a check has no result.

import {
  aController,
  aDataNode,
  type Condition,
  follows,
  type Link,
  overlaps,
  type PlacedNode,
  SILENT,
} from '@/lib/alerts/checks/links';
import type { Topic } from '@/lib/alerts/checks/list';
import { hasMajority } from '@/lib/core/topology/majority';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { Incident } from '@/lib/state/answers';

/** What a check cannot do without: every host over SSH, every node, a leader, or at least one data node. */
export type Need = 'hosts' | 'nodes' | 'leader' | 'data-node';

const ADDS_TO_LACK: Record<Need, Condition> = {
  hosts: () => true,
  nodes: () => true,
  leader: aController,
  'data-node': aDataNode,
};

/** Several incidents together may take away what none of them would alone. */
function isStillMet(need: Need, incidents: Incident[], all: PlacedNode[]): boolean {
  const isOut = ({ alias, host }: PlacedNode): boolean =>
    incidents.some(
      ({ cause, hosts, nodes }) => nodes.includes(alias) || (cause === 'host-hidden' && hosts.includes(host)),
    );
  const left = all.filter((node) => !isOut(node));
  if (need === 'data-node') return left.some(holdsData);
  // The leader may be the one controller that Deck cannot reach.
  if (need !== 'leader' || incidents.some(({ cause }) => cause === 'no-leader' || cause === 'host-hidden'))
    return false;
  return hasMajority(left.filter(holdsMetadata).length, all.filter(holdsMetadata).length);
}

/** `needs` says whose absence could be the reason for a gap that names no host or node. */
export function gapCauses(needs: Need[] = []): Link<Topic>[] {
  const keepsFromChecking =
    (...affected: Need[]): Condition =>
    (cause, gap, all, incidents = []) =>
      gap.subject === ''
        ? affected.some(
            (need) =>
              needs.includes(need) &&
              !isStillMet(need, incidents, all) &&
              ADDS_TO_LACK[need](cause, gap, all),
          )
        : overlaps(cause, gap, all);
  return [
    follows([...SILENT, 'incident host-emptied'], keepsFromChecking(...needs)),
    follows(
      ['incident host-without-ssh', 'incident hosts-changed', 'incident maintenance'],
      keepsFromChecking('hosts'),
    ),
    follows(['incident no-leader'], (_, { subject }) => subject !== '' || needs.includes('leader')),
    follows(['nodes-out'], keepsFromChecking('nodes', 'leader', 'data-node')),
  ];
}
