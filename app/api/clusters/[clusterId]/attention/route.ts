import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { clusterAttention } from '@/lib/monitoring/status/cluster-notices';

/** Findings and drift of a cluster for its header. */
export const GET = defineRoute('viewer', OfCluster, ({ clusterId }) => clusterAttention(clusterId));
