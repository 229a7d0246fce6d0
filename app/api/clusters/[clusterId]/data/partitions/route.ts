import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { partitionsOf } from '@/lib/workspace/data/data';
import { TableRef } from '@/lib/workspace/data/types';

const Page = TableRef.extend(OfCluster.shape).extend({ offset: z.coerce.number().int().min(0) });

/** A page of a table's partitions with their replicas. */
export const GET = defineRoute('viewer', Page, ({ clusterId, offset, ...table }) =>
  partitionsOf(clusterId, table, offset),
);
