import { OfCluster } from '@/lib/cluster/records/schemas';
import { listRevisions } from '@/lib/cluster/revisions/history';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { defineRoute } from '@/lib/identity/auth/route';

/** The revisions of a cluster, newest first, and the nodes that wait for a restart. */
export const GET = defineRoute('viewer', OfCluster, async ({ clusterId }) => {
  const [revisions, marks] = await Promise.all([listRevisions(clusterId), restartMarks(clusterId)]);
  return { revisions, marks };
});
