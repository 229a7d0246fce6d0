import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';
import { historyOf } from '@/lib/query/history';

/** The user's script history on a cluster. */
export const GET = defineRoute('operator', OfCluster, ({ clusterId }, { user }) =>
  historyOf(clusterId, user.id),
);
