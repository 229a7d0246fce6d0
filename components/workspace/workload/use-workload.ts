'use client';

import { useEffect, useState } from 'react';
import { addressOf } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import { offline, type ShownError } from '@/components/ui/error-notice';
import { fetchEvents } from '@/lib/core/http/fetch-events';
import type { Period, Workload, WorkloadProgress } from '@/lib/workspace/workload/types';

export type WorkloadState =
  | ({ type: 'progress' } & WorkloadProgress)
  | { type: 'result'; workload: Workload }
  | { type: 'failed'; error: ShownError }
  | { type: 'cancelled' };

type WorkloadEvent =
  | { event: 'progress'; data: WorkloadProgress }
  | { event: 'result'; data: Workload }
  | { event: 'problem'; data: ShownError };

const begun: WorkloadState = { type: 'progress', readBytes: 0, totalBytes: 0 };

async function read(
  address: string,
  signal: AbortSignal,
  tell: (reading: WorkloadState) => void,
): Promise<void> {
  try {
    for await (const { event, data } of fetchEvents<WorkloadEvent>(address, signal)) {
      if (event === 'result') return tell({ type: 'result', workload: data });
      if (event === 'problem') return tell({ type: 'failed', error: data });
      tell({ type: 'progress', ...data });
    }
    tell({ type: 'failed', error: offline });
  } catch (error) {
    tell({ type: 'failed', error: shownError(error) });
  }
}

interface Workloads {
  reading: WorkloadState;
  cancel: () => void;
  retry: () => void;
}

/** Reads a period's workload once. Another period, or leaving the page, cancels the request. */
export function useWorkload(clusterId: string, { from, to }: Period): Workloads {
  const address = addressOf('streamQueries', { clusterId, from: from.toFixed(), to: to.toFixed() });
  const [tries, setTries] = useState(0);
  const [latest, setLatest] = useState<{ request: string; reading: WorkloadState }>();
  const request = `${tries} ${address}`;
  const reading = latest?.request === request ? latest.reading : begun;
  const isCancelled = reading.type === 'cancelled';
  useEffect(() => {
    if (isCancelled) return;
    const stop = new AbortController();
    setLatest({ request, reading: begun });
    void read(address, stop.signal, (next) => {
      if (!stop.signal.aborted)
        setLatest((last) => (last?.reading.type === 'cancelled' ? last : { request, reading: next }));
    });
    return () => stop.abort();
  }, [address, request, isCancelled]);
  return {
    reading,
    cancel: () => setLatest({ request, reading: { type: 'cancelled' } }),
    retry: () => setTries(tries + 1),
  };
}
