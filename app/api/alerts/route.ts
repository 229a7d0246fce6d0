import { z } from 'zod';
import { openAlerts } from '@/lib/alerts/queries';
import { visibleClusters } from '@/lib/core/access';
import { defineRoute } from '@/lib/identity/auth/route';

/** Open alerts of all clusters, most severe first. */
export const GET = defineRoute(
  'viewer',
  z.object({}),
  (_input, { user }) => openAlerts(visibleClusters(user.access)),
  { on: 'any' },
);
