import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { dataOf } from '@/lib/workspace/data/data';

/** All tables of a cluster with their sizes. */
export const GET = defineRoute('viewer', OfCluster, ({ clusterId }) => dataOf(clusterId));
