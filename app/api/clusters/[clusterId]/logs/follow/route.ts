import { nodesByAlias } from '@/lib/cluster/records/resolve-nodes';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { eventStreamHeaders } from '@/lib/core/http/sse';
import { defineRoute } from '@/lib/identity/auth/route';
import { readCursors } from '@/lib/monitoring/logs/cursors';
import { followStream } from '@/lib/monitoring/logs/follow-stream';
import { FollowQuery, filterOf } from '@/lib/monitoring/logs/request';

/** Streams new log lines, resuming after the last event that the browser received. */
export const GET = defineRoute(
  'viewer',
  FollowQuery.extend(OfCluster.shape),
  async ({ clusterId, ...query }, { request, signal }) => {
    filterOf(query);
    await nodesByAlias(clusterId, query.nodes);
    const seen = readCursors(request.headers.get('last-event-id') ?? '');
    const from = { ...query, cursors: { ...query.cursors, ...seen } };
    return new Response(followStream(clusterId, from, signal), { headers: eventStreamHeaders });
  },
);
