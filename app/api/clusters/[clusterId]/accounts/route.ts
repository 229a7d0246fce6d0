import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { accountsOf } from '@/lib/workspace/accounts/accounts';

/** A cluster's accounts with their permissions. */
export const GET = defineRoute('operator', OfCluster, ({ clusterId }) => accountsOf(clusterId));
