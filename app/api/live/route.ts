import { z } from 'zod';
import { eventStreamHeaders } from '@/lib/core/http/sse';
import { defineRoute } from '@/lib/identity/auth/route';
import { liveEventStream } from '@/lib/monitoring/status/live-stream';

const Query = z.object({ cluster: z.string().max(64).optional() });

/** A tab's single live stream: a summary of all clusters, and the full status of the requested one. */
export const GET = defineRoute(
  'viewer',
  Query,
  ({ cluster }, { request, signal, user }) => {
    const gzip = /\bgzip\b/.test(request.headers.get('accept-encoding') ?? '');
    const stream = liveEventStream({
      ...(cluster ? { clusterId: cluster } : {}),
      access: user.access,
      gzip,
      signal,
    });
    // Without `no-transform`, Next compresses the response and flushes it after every event.
    return new Response(stream, { headers: { ...eventStreamHeaders, 'Cache-Control': 'no-store' } });
  },
  { on: 'any' },
);
