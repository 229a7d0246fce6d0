import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { figuresOf } from '@/lib/workspace/data/data';
import { TableRef } from '@/lib/workspace/data/types';

const Tables = OfCluster.extend({ tables: z.array(TableRef).min(1).max(50) });

/** Rows, partitions and engine of some tables. */
export const POST = defineRoute('viewer', Tables, ({ clusterId, tables }) => figuresOf(clusterId, tables), {
  exempt: 'reads',
});
