import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { historyOf } from '@/lib/workspace/query/history';

/** The user's script history on a cluster. */
export const GET = defineRoute('operator', OfCluster, ({ clusterId }, { user }) =>
  historyOf(clusterId, user.id),
);
