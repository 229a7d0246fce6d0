import { z } from 'zod';
import { openAlerts, openIncidents } from '@/lib/alerts/incidents/queries';
import { visibleClusters } from '@/lib/core/access';
import { defineRoute } from '@/lib/identity/auth/route';

/** Open alerts and incidents of all clusters, most severe first. */
export const GET = defineRoute(
  'viewer',
  z.object({}),
  async (_input, { user }) => {
    const clusters = visibleClusters(user.access);
    return { ...(await openAlerts(clusters)), ...(await openIncidents(clusters)) };
  },
  { on: 'any' },
);
