'use client';

import { useEffect, useRef, useState } from 'react';
import { addressOf } from '@/components/form/requests';
import { keepStream } from '@/lib/core/http/sse-reader';
import type { FollowEvents, LogCursor } from '@/lib/monitoring/logs/types';
import { type LogQuery, pageInput } from './log-query';
import { type NodeLog, withGap, withLines } from './log-state';
import type { Logs } from './use-logs';

export type FollowLink = 'off' | 'connecting' | 'live' | 'lost';

type Change = Logs['change'];

type By<E extends keyof FollowEvents> = (log: NodeLog, data: FollowEvents[E]) => NodeLog;

const events: { [E in keyof FollowEvents]: By<E> } = {
  lines: withLines,
  gap: withGap,
  source: ({ problem: _solved, ...log }, data) => ({ ...log, source: data.source }),
  problem: (log, data) => ({ ...log, problem: data.problem, atEnd: true }),
};

/** Returns the event handlers. `reached` receives the stream's latest cursors. */
function handlers(change: Change, reached: (locations: string) => void) {
  const on = <E extends keyof FollowEvents>(by: By<E>) => {
    return (data: FollowEvents[E], locations: string) => {
      reached(locations);
      change(data.alias, (log) => by(log, data));
    };
  };
  return Object.fromEntries(Object.entries(events).map(([name, by]) => [name, on(by as By<'lines'>)]));
}

/** Follows the logs from the end of the first page. The stream reconnects and resumes after the last event. */
export function useFollow(
  clusterId: string,
  query: LogQuery,
  { logs, loading, change }: Pick<Logs, 'logs' | 'loading' | 'change'>,
): FollowLink {
  const [link, setLink] = useState<FollowLink>('off');
  const on = query.follow && logs.length > 0 && loading !== 'first';
  const latest = useRef({ logs, query });
  latest.current = { logs, query };
  useEffect(() => {
    if (!on) return setLink('off');
    const { logs: now, query: asked } = latest.current;
    const ends = now.flatMap((log): [string, LogCursor][] => (log.end ? [[log.alias, log.end]] : []));
    const input = pageInput(asked, asked.nodes, 'newest', Object.fromEntries(ends));
    setLink('connecting');
    const stream = keepStream({
      address: () => addressOf('followLogs', { clusterId, ...input }),
      on: handlers(change, (cursors) => {
        if (cursors) input.cursors = cursors;
      }),
      onLink: setLink,
    });
    return stream.close;
  }, [clusterId, on, change]);
  return link;
}
