import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';
import { tableDetail } from '@/lib/data/data';
import { TableRef } from '@/lib/data/types';

/** A table's structure, and how much of it each data node stores. */
export const GET = defineRoute('viewer', TableRef.extend(OfCluster.shape), ({ clusterId, ...table }) =>
  tableDetail(clusterId, table),
);
