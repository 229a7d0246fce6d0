// Describes the active run in the terms of the cluster's state.
import 'server-only';
import type { Tx } from '@/lib/platform/db/client';
import { activeRuns } from '@/lib/runs/active-runs';
import { type Footprint, footprintOf, isLong } from '@/lib/runs/footprint';
import { interruptibleFrom } from '@/lib/runs/pause-points';
import { storedHeading } from '@/lib/runs/stored-plan';
import type { RunKind } from '@/lib/state/operation-table';
import type { ActiveRun, ClusterState } from '@/lib/state/types';

type Layout = Pick<ClusterState, 'clusterId' | 'hosts' | 'nodes'>;

/** Returns the aliases of the nodes whose files are half changed. */
export function halfChanged({ hosts, nodes }: Layout, { hostIds, isUnrecorded }: Footprint): string[] {
  const addresses = hosts.flatMap(({ id, address }) => (hostIds.includes(id) ? address : []));
  return nodes.flatMap(({ alias, host }) => (isUnrecorded || addresses.includes(host) ? alias : []));
}

/** If two runs overlap, it describes the urgent one, which blocks more. */
export async function activeRunOf(
  layout: Layout,
  lanes = ['urgent', 'exclusive', 'background'],
  tx?: Tx,
): Promise<ActiveRun | undefined> {
  const runs = await activeRuns(layout.clusterId, lanes, tx);
  const footprints = runs.map(({ plan, steps }) => plan && footprintOf(plan, steps));
  const [run] = runs;
  const [own] = footprints;
  if (!run) return undefined;
  const { id, kind, lane, plan, steps } = run;
  const pausableFrom = plan && interruptibleFrom(plan, steps);
  return {
    id,
    kind: kind as RunKind,
    title: storedHeading({ plan }).title,
    background: lane === 'background',
    away: footprints.flatMap((each) => each?.away ?? []),
    ...(lane === 'exclusive' &&
      own &&
      plan &&
      isLong(plan) && { holds: [...own.held, ...halfChanged(layout, own)] }),
    ...(pausableFrom !== undefined && { pausableFrom }),
  };
}
