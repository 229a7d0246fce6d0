import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { nextHostName } from '@/lib/core/topology/change-nodes-defaults';
import type { HostSpec } from '@/lib/core/topology/spec';
import type { SetupView } from './schemas';

type Hosts = Pick<SetupView, 'spec' | 'candidates'>;
type Joining = Pick<NodeChange, 'hosts'>;
type NodeLocation = Pick<SetupView['candidates'][number], 'address' | 'problem'>;

/** Returns the cluster's hosts and the inventory hosts that could join. */
export function locationsOf({ spec, candidates }: Hosts, nodeChange: Joining): NodeLocation[] {
  const known = [...spec.hosts, ...nodeChange.hosts];
  return [...known, ...candidates.filter(({ address }) => !known.some((host) => host.address === address))];
}

/** Returns the selected hosts as specs for a change. */
export function targetsOf(view: Hosts, nodeChange: Joining, chosen: readonly string[]): HostSpec[] {
  const known = [...view.spec.hosts, ...nodeChange.hosts];
  const targets: HostSpec[] = [];
  for (const { address } of locationsOf(view, nodeChange)) {
    if (!chosen.includes(address)) continue;
    const own = known.find((host) => host.address === address);
    targets.push(own ?? { name: nextHostName({ hosts: [...known, ...targets] }), address });
  }
  return targets;
}
