import { z } from 'zod';
import { visibleClusters } from '@/lib/access';
import { openAlerts } from '@/lib/alerts/queries';
import { defineRoute } from '@/lib/auth/route';

/** Open alerts of all clusters, most severe first. */
export const GET = defineRoute(
  'viewer',
  z.object({}),
  (_input, { user }) => openAlerts(visibleClusters(user.access)),
  { on: 'any' },
);
