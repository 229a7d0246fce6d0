import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { firstRows } from '@/lib/workspace/data/first-rows';
import { TableRef } from '@/lib/workspace/data/types';

/** The first rows of a table. They are private data, so this requires permission to run queries and writes an audit entry. */
export const POST = defineRoute(
  'operator',
  TableRef.extend(OfCluster.shape),
  ({ clusterId, ...table }, { user, actor }) => firstRows(clusterId, table, user, actor),
  { exempt: 'reads' },
);
