import { openAlerts } from '@/lib/alerts/incidents/queries';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { outagesOf } from '@/lib/monitoring/outages/outages';

/** Why a cluster's nodes are down, and its open alerts. */
export const GET = defineRoute('viewer', OfCluster, async ({ clusterId }) => {
  const [outages, { alerts }] = await Promise.all([outagesOf(clusterId), openAlerts(clusterId)]);
  return { outages, alerts };
});
