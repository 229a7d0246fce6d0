import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { startBlocker } from '@/lib/operations/start-blocker';

/** Why Start would be rejected now; `blocker` is null if it would not. */
export const GET = defineRoute('operator', OfCluster, async ({ clusterId }) => ({
  blocker: await startBlocker(clusterId),
}));
