import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { clusterDatabases, runClusterScript, scriptPage } from '@/lib/workspace/query/shell';

const Script = OfCluster.extend({
  alias: z.string().max(200),
  script: z.string().min(1).max(100_000),
  shellId: z.string().optional(),
  completes: z.enum(['database', 'query']).optional(),
});

const Databases = OfCluster.extend({ alias: z.string().min(1).max(200) });
const Page = z.object({
  shellId: z.string(),
  variable: z.string().max(100).optional(),
  offset: z.coerce.number().int().min(0),
  limit: z.coerce.number().int().min(1).max(500),
});

/** Runs a script on one node. */
export const POST = defineRoute(
  'operator',
  Script,
  (script, { user, actor }) => runClusterScript(script, user, actor),
  { exempt: 'checks-itself' },
);

/** Returns a page of a result (`shellId`, `offset`, `limit`), or the databases that a node sees (`alias`). */
export const GET = defineRoute('operator', z.union([Databases, Page]), (wanted, { user }) =>
  'alias' in wanted ? clusterDatabases(wanted, user) : scriptPage(wanted, user.id),
);
