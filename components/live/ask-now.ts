import { leaveForSignIn } from '@/lib/core/http/sse-reader';
import { noteAvailability } from '@/lib/core/unavailable';
import type { LiveNow } from '@/lib/monitoring/status/wire';
import type { LiveStore } from './store';

const everyMs = 10_000;

function take(store: LiveStore, { now, glances, alerts, status, diskFull = false }: LiveNow): void {
  store.set({ link: 'live', glances, alerts, diskFull, ...(status && { cluster: status }) });
  store.clock = {
    aheadMs: Date.now() - now,
    // The status ages between two requests, however often the server polls.
    ...(status && { at: status.at, intervalMs: Math.max(everyMs, status.intervalMs) }),
  };
}

/** Polls for the data of the live stream. Returns a function that stops polling. */
export function askNow(store: LiveStore, clusterId: string | undefined): () => void {
  const left = new AbortController();
  const ask = async () => {
    const address = `/api/live/now${clusterId ? `?cluster=${encodeURIComponent(clusterId)}` : ''}`;
    const answer = await fetch(address, { signal: left.signal }).catch(() => undefined);
    if (answer?.status === 401) leaveForSignIn();
    const now: LiveNow | undefined = answer?.ok ? await answer.json().catch(() => undefined) : undefined;
    if (left.signal.aborted) return;
    void noteAvailability(answer);
    if (now) take(store, now);
    else store.set({ link: 'lost' });
  };
  delete store.clock.at;
  void ask();
  const timer = setInterval(ask, everyMs);
  return () => {
    clearInterval(timer);
    left.abort();
  };
}
