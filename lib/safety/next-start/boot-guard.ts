import 'server-only';
import pMap from 'p-map';
import { syncGuards } from '@/lib/cluster/installations/launch/guard';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { isAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { noteFault } from '@/lib/core/scheduler/faults';
import { isLaunched } from '@/lib/core/topology/roles';
import type { HostContext } from '@/lib/runs/action';

/** Works on each host that may have units. One that fails is skipped: the job for the lists tries it again. */
export async function onServiceHosts(
  clusterId: string,
  work: (ctx: HostContext, nodes: NodeArgs[]) => Promise<void>,
): Promise<void> {
  // A deployment installs services while its cluster is still a draft.
  const all = await launchStore().nodes(clusterId, { evenDraft: true });
  const nodes = all.filter((node) => isLaunched(node) && !node.project);
  await pMap(
    groupBy(nodes, ({ hostId }) => hostId),
    ([hostId, own]) =>
      onHost(hostId, (conn) => work(inspectionContext(clusterId, conn), own)).catch((error: unknown) => {
        if (!isAppError(error)) throw error;
        noteFault(error);
      }),
    { concurrency: 8 },
  );
}

/** Tells a cluster's installed units where the data is. Only for runs, because it may reload systemd. */
export const syncBootGuards = (clusterId: string): Promise<void> => onServiceHosts(clusterId, syncGuards);
