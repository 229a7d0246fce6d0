import { OfCluster } from '@/lib/cluster/records/schemas';
import { bundleOf } from '@/lib/health/support/bundles';
import { listTraces } from '@/lib/health/support/stack-traces';
import type { SupportView } from '@/lib/health/support/types';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute(
  'operator',
  OfCluster,
  async ({ clusterId }, { actor }): Promise<SupportView> => ({
    bundle: bundleOf(clusterId, actor),
    traces: await listTraces(clusterId),
  }),
);
