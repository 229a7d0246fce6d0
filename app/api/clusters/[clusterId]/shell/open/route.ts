import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { openClusterShell } from '@/lib/workspace/query/shell';

const Wanted = OfCluster.extend({ alias: z.string().min(1).max(200), shellId: z.string().optional() });

/** Opens a session on a node that stays open for a page's scripts. */
export const POST = defineRoute('operator', Wanted, (wanted, { user }) => openClusterShell(wanted, user), {
  exempt: 'reads',
});
