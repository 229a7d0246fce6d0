import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';
import { logPage } from '@/lib/logs/page';
import { PageQuery } from '@/lib/logs/request';

/** A page of the logs of the given nodes. */
export const GET = defineRoute(
  'viewer',
  PageQuery.extend(OfCluster.shape),
  ({ clusterId, ...query }, { request }) => logPage(clusterId, query, request.signal),
);
