import 'server-only';
import { eventStream } from '@/lib/core/http/sse';
import { logger } from '@/lib/core/logger';
import { writeCursors } from './cursors';
import { followLogs, type SendEvent } from './follow';
import type { FollowQuery } from './request';

const BUFFER_BYTES = 512 * 1024;

/**
 * Returns a stream of server-sent events (`FollowEvents`) that follows several logs until the client disconnects,
 * for at most 10 minutes. The browser reconnects with the last event id.
 */
export function followStream(
  clusterId: string,
  query: FollowQuery,
  signal: AbortSignal,
): ReadableStream<Uint8Array> {
  return eventStream(signal, BUFFER_BYTES, (out, end) => {
    const cursors = { ...query.cursors };
    // The cursors are the event id, so a reconnect resumes without gaps or duplicates.
    const send: SendEvent = (name, data) => out.event(name, data, writeCursors(cursors));
    out.keepAlive();
    out.write('retry: 2000\n\n');
    followLogs({ clusterId, query, cursors, send, ready: () => out.room(), signal: out.signal }).then(
      end,
      (error) => {
        if (!out.signal.aborted) logger().error({ err: error, clusterId }, 'log stream failed');
        end();
      },
    );
  });
}
