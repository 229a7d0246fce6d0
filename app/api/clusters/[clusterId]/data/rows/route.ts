import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';
import { firstRows } from '@/lib/data/first-rows';
import { TableRef } from '@/lib/data/types';

/** The first rows of a table. They are what its owners keep private, so this needs who may also run queries, and leaves an audit row. */
export const POST = defineRoute(
  'operator',
  TableRef.extend(OfCluster.shape),
  ({ clusterId, ...table }, { user, actor }) => firstRows(clusterId, table, user, actor),
);
