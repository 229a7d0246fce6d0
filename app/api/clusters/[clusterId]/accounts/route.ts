import { accountsOf } from '@/lib/accounts/accounts';
import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';

/** A cluster's accounts with their permissions. */
export const GET = defineRoute('operator', OfCluster, ({ clusterId }) => accountsOf(clusterId));
