import { OfCluster } from '@/lib/cluster/records/schemas';
import { AppError } from '@/lib/core/errors';
import { defineRoute } from '@/lib/identity/auth/route';
import { statusOf } from '@/lib/monitoring/status/status';

/** The latest status snapshot of a cluster. */
export const GET = defineRoute('viewer', OfCluster, ({ clusterId }) => {
  const status = statusOf(clusterId);
  if (status) return status;
  throw new AppError('NOT-FOUND', {
    en: 'No status is available for this cluster yet.',
    zh: '暂无该集群的状态。',
  });
});
