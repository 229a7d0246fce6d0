import { queueLimits } from '@/lib/alerts/rules/rules';
import { defineRoute } from '@/lib/identity/auth/route';
import { StreamsQuery } from '@/lib/monitoring/streams/schemas';
import { streamsView } from '@/lib/monitoring/streams/view';

/** One page of a cluster's subscriptions, with its engines, queues and replication. */
export const GET = defineRoute('viewer', StreamsQuery, async (query, { user }) =>
  streamsView(query, await queueLimits(query.clusterId), user.access),
);
