import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';
import { clusterLicences } from '@/lib/operations/licence/gather-facts';

/** A cluster's licences as its nodes and hosts currently report them. */
export const GET = defineRoute('viewer', OfCluster, ({ clusterId }) => clusterLicences(clusterId));
