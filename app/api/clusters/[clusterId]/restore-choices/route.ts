import { z } from 'zod';
import { defineRoute } from '@/lib/auth/route';
import { OfCluster } from '@/lib/clusters/schemas';
import { restoreChoices } from '@/lib/operations/table-restore/choices';

/** The contents of a restore point, and the clusters that it can be restored into. */
export const GET = defineRoute(
  'operator',
  OfCluster.extend({ pointId: z.string().max(64) }),
  ({ clusterId, pointId }, { user }) => restoreChoices(user.access, clusterId, pointId),
);
