import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { columnWords, functionWords } from '@/lib/workspace/query/words';

const OfNode = OfCluster.extend({ alias: z.string().min(1).max(200) });
const OfTable = OfNode.extend({ database: z.string().min(1).max(500), name: z.string().min(1).max(200) });

/** Editor completions: a node's functions, or a table's columns. */
export const GET = defineRoute(
  'operator',
  z.union([OfTable, OfNode]),
  ({ clusterId, alias, ...table }, { user }) =>
    'name' in table
      ? columnWords({ clusterId, alias }, user, table)
      : functionWords({ clusterId, alias }, user),
);
