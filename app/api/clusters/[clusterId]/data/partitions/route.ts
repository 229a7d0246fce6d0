import { z } from 'zod';
import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';
import { partitionsOf } from '@/lib/data/data';
import { TableRef } from '@/lib/data/types';

const Page = TableRef.extend(OfCluster.shape).extend({ offset: z.coerce.number().int().min(0) });

/** A page of a table's partitions with their replicas. */
export const GET = defineRoute('viewer', Page, ({ clusterId, offset, ...table }) =>
  partitionsOf(clusterId, table, offset),
);
