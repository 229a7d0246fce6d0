import { read } from '@/components/form/requests';
import type { FetchError } from '@/lib/core/http/fetch-json';
import { leaveForSignIn } from '@/lib/core/http/sse-reader';
import { noteAvailability } from '@/lib/core/unavailable';
import type { LiveNow } from '@/lib/monitoring/status/wire';
import type { LiveStore } from './store';

const everyMs = 10_000;
const oftenMs = 2000;

function take(
  store: LiveStore,
  { now, glances: summaries, alerts, status, diskFull = false }: LiveNow,
): void {
  store.set({ link: 'live', summaries, alerts, diskFull, ...(status && { cluster: status }) });
  store.clock = {
    aheadMs: Date.now() - now,
    // The status ages between two requests, however often the server polls.
    ...(status && { at: status.at, intervalMs: Math.max(everyMs, status.intervalMs) }),
  };
}

/** Polls for the data of the live stream. Returns a function that stops polling. */
export function pollStatus(store: LiveStore, clusterId: string | undefined, often: boolean): () => void {
  const left = new AbortController();
  const ask = async () => {
    try {
      const now = await read('liveNow', { cluster: clusterId }, left.signal);
      if (left.signal.aborted) return;
      noteAvailability();
      take(store, now);
    } catch (thrown) {
      if (left.signal.aborted) return;
      const error = thrown as FetchError;
      if (error.status === 401) leaveForSignIn();
      noteAvailability(error);
      store.set({ link: 'lost' });
    }
  };
  delete store.clock.at;
  void ask();
  const timer = setInterval(ask, often ? oftenMs : everyMs);
  return () => {
    clearInterval(timer);
    left.abort();
  };
}
