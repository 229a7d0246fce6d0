import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { tableDetail } from '@/lib/workspace/data/data';
import { TableRef } from '@/lib/workspace/data/types';

/** A table's structure, and how much of it each data node stores. */
export const GET = defineRoute('viewer', TableRef.extend(OfCluster.shape), ({ clusterId, ...table }) =>
  tableDetail(clusterId, table),
);
