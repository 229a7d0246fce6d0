import { z } from 'zod';
import { wantedClusters } from '@/lib/core/access';
import { defineRoute } from '@/lib/identity/auth/route';
import { listRuns } from '@/lib/runs/queries';
import { runStatuses } from '@/lib/runs/view';

const status = z.enum(runStatuses);
const Query = z.object({
  cluster: z.string().optional(),
  status: z.union([status.transform((only) => [only]), z.array(status)]).optional(),
  before: z.iso.datetime().optional(),
  limit: z.coerce.number().int().min(1).max(200).optional(),
});

/** Runs, newest first. */
export const GET = defineRoute(
  'viewer',
  Query,
  async ({ cluster, ...filter }, { user }) => ({
    runs: await listRuns({ ...filter, clusterId: wantedClusters(user.access, cluster) }),
  }),
  { on: 'any' },
);
