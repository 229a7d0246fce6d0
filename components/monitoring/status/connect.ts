import { outdate, setConnected } from '@/components/form/outdate';
import { addressOf } from '@/components/form/requests';
import { tabTime } from '@/components/form/tab-clock';
import { keepStream } from '@/lib/core/http/sse-reader';
import { applyDelta, type LiveEvents, readSnapshot } from '@/lib/monitoring/status/wire';
import type { LiveStore } from './store';

/** The stream sends a heartbeat every second or two. A connection that is silent for longer has been dropped. */
const silenceMs = 10_000;

type Handlers = { [E in keyof LiveEvents]: (data: LiveEvents[E]) => void };

function handlersOf(store: LiveStore, again: () => void): Handlers {
  let complete = false;
  return {
    hello: ({ stream }) => {
      complete = false;
      store.set({ stream });
    },
    glances: ({ changed, gone = [] }) => {
      const out = new Set([...gone, ...changed.map(({ clusterId }) => clusterId)]);
      // A stream's first event lists all clusters. A cluster may have been removed while Deck was unreachable.
      const before = complete ? store.state.summaries.filter(({ clusterId }) => !out.has(clusterId)) : [];
      complete = true;
      store.set({ summaries: [...before, ...changed] });
    },
    snapshot: (data) => {
      store.clock.at = data.at;
      store.set({ cluster: readSnapshot(data) });
    },
    delta: (data) => {
      const cluster = store.state.cluster && applyDelta(store.state.cluster, data);
      if (!cluster) return again();
      store.clock.at = data.at;
      store.set({ cluster });
    },
    alerts: (alerts) => store.set({ alerts }),
    changes: (changes) => {
      outdate(changes);
      setConnected(true);
    },
    beat: ({ now, at, intervalMs, diskFull = false }) => {
      store.heardAt = tabTime();
      if (diskFull !== (store.state.diskFull ?? false)) store.set({ diskFull });
      store.clock = {
        aheadMs: Date.now() - now,
        ...(at === undefined ? {} : { at }),
        ...(intervalMs === undefined ? {} : { intervalMs }),
      };
    },
  };
}

/** Keeps one event stream open, for one cluster or for the summaries only, until the returned function is called. */
export function connect(store: LiveStore, clusterId: string | undefined): () => void {
  // The previous cluster's timestamp does not apply to this one.
  delete store.clock.at;
  const stream = keepStream({
    address: () => addressOf('live', { cluster: clusterId, missedMs: tabTime() - store.heardAt + silenceMs }),
    on: handlersOf(store, () => stream.again()),
    silenceMs,
    yieldsFirst: true,
    onGap: () => setConnected(false),
    onLink: (link) => link !== store.state.link && store.set({ link }),
  });
  return stream.close;
}
