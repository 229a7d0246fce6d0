'use client';

import { useEffect, useRef, useState } from 'react';
import { addressOf } from '@/components/form/requests';
import { keepStream } from '@/lib/core/http/sse-reader';
import type { LogLine, RunView } from '@/lib/runs/view';

type LinkState = 'connecting' | 'live' | 'lost';

const kept = 5000;

function addLines(before: LogLine[], more: LogLine[]): LogLine[] {
  const last = before.at(-1)?.seq ?? 0;
  const fresh = more.filter((line) => line.seq > last);
  return fresh.length === 0 ? before : [...before, ...fresh].slice(-kept);
}

/** Follows a run's event stream, which reconnects and resumes after the last line received. */
export function useRunStream(initial: RunView) {
  const [streamed, setRun] = useState(initial);
  const [lines, setLines] = useState<LogLine[]>([]);
  const [link, setLink] = useState<LinkState>('connecting');
  const skew = useRef(0);
  useEffect(() => {
    let last: number | undefined;
    const stream = keepStream({
      address: () =>
        addressOf('followRun', {
          runId: initial.id,
          ...(last === undefined ? { tail: kept } : { after: last }),
        }),
      on: {
        run: (view: RunView) => {
          skew.current = Date.now() - Date.parse(view.serverTime);
          setRun(view);
        },
        log: (more: LogLine[]) => {
          last = more.at(-1)?.seq ?? last;
          setLines((before) => addLines(before, more));
        },
      },
      onLink: setLink,
    });
    return stream.close;
  }, [initial.id]);
  // The page may have been rendered again while this stream was down.
  const run = link === 'live' || streamed.serverTime > initial.serverTime ? streamed : initial;
  return { run, lines, link, clockSkewMs: skew.current };
}
