import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { comeBackAfter, controllersToRestart } from '@/lib/operations/services/auto-restart';
import { clusterServices } from '@/lib/operations/services/services';

/** The current systemd units of controllers and agents, and whether nodes restart automatically. `comeBack` is absent if unknown. */
export const GET = defineRoute('viewer', OfCluster, async ({ clusterId }) => {
  const [hosts, comeBack] = await Promise.all([
    resolveCluster(clusterId).then(clusterServices),
    comeBackAfter(clusterId).catch(() => undefined),
  ]);
  if (comeBack === undefined) return { hosts };
  return { hosts, comeBack, toRestart: await controllersToRestart(clusterId, comeBack) };
});
