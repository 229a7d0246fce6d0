import { z } from 'zod';
import { wantedClusters } from '@/lib/core/access';
import { defineRoute } from '@/lib/identity/auth/route';
import { listRuns } from '@/lib/runs/queries';

/** The latest runs, newest first. */
export const GET = defineRoute(
  'viewer',
  z.object({ cluster: z.string().optional() }),
  async ({ cluster }, { user }) => ({
    runs: await listRuns({ clusterId: wantedClusters(user.access, cluster) }),
  }),
  { on: 'any' },
);
