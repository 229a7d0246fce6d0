import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { launchView } from '@/lib/operations/launch-commands/view';

/** How each controller and agent is started now, and what administrators have decided about it. */
export const GET = defineRoute('viewer', OfCluster, async ({ clusterId }) => ({
  nodes: await launchView(clusterId),
}));
