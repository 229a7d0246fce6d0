import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { restoreChoices } from '@/lib/table-backups/restore/choices';

/** The contents of a restore point, and the clusters that it can be restored into. */
export const GET = defineRoute(
  'operator',
  OfCluster.extend({ pointId: z.string().max(64) }),
  ({ clusterId, pointId }, { user }) => restoreChoices(user.access, clusterId, pointId),
);
