import 'server-only';
import { nodesByAlias } from '@/lib/cluster/records/resolve-nodes';
import type { RoleName } from '@/lib/core/access/roles';
import { eventStream, eventStreamHeaders } from '@/lib/core/http/sse';
import { logger } from '@/lib/core/logger';
import { admitToLog } from './access';
import type { Clean } from './clean';
import { readCursors, writeCursors } from './cursors';
import { followLogs, type SendEvent } from './follow';
import { type FollowQuery, filterOf } from './request';

const BUFFER_BYTES = 512 * 1024;

/**
 * Returns a stream of server-sent events (`FollowEvents`) that follows several logs until the client disconnects,
 * for at most 10 minutes. The browser reconnects with the last event id.
 */
function followStream(
  clusterId: string,
  query: FollowQuery,
  hide: Clean,
  signal: AbortSignal,
): ReadableStream<Uint8Array> {
  return eventStream(signal, BUFFER_BYTES, (out, end) => {
    const cursors = { ...query.cursors };
    // The cursors are the event id, so a reconnect resumes without gaps or duplicates.
    const send: SendEvent = (name, data) => out.event(name, data, writeCursors(cursors));
    out.keepAlive();
    out.write('retry: 2000\n\n');
    followLogs({ clusterId, query, hide, cursors, send, ready: () => out.room(), signal: out.signal }).then(
      end,
      (error) => {
        if (!out.signal.aborted) logger().error({ err: error, clusterId }, 'log stream failed');
        end();
      },
    );
  });
}

/** Streams new log lines, resuming after the last event that the client received. Throws AUTH-FORBIDDEN, NOT-FOUND and LOG-TEXT. */
export async function followResponse(
  clusterId: string,
  query: FollowQuery,
  role: RoleName,
  request: Request,
  signal: AbortSignal,
): Promise<Response> {
  const hide = await admitToLog(clusterId, query.kind, role);
  filterOf(query);
  await nodesByAlias(clusterId, query.nodes);
  const seen = readCursors(request.headers.get('last-event-id') ?? '');
  const from = { ...query, cursors: { ...query.cursors, ...seen } };
  return new Response(followStream(clusterId, from, hide, signal), { headers: eventStreamHeaders });
}
