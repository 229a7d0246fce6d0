import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { checkReplicas, replicaView } from '@/lib/operations/replicas/health/check';

/** The last check of a cluster's replicas. */
export const GET = defineRoute('viewer', OfCluster, ({ clusterId }) => replicaView(clusterId));

/** Compares every replica now. */
export const POST = defineRoute(
  'operator',
  OfCluster,
  async ({ clusterId }) => {
    await checkReplicas(clusterId, { full: true });
    return replicaView(clusterId);
  },
  { exempt: 'reads' },
);
