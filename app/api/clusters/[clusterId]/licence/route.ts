import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { clusterLicences } from '@/lib/operations/licence/gather-facts';

/** A cluster's licences as its nodes and hosts currently report them. */
export const GET = defineRoute('viewer', OfCluster, ({ clusterId }) => clusterLicences(clusterId));
