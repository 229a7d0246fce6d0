'use client';

import { useEffect, useSyncExternalStore } from 'react';
import type { ClusterStatus, StatusSummary } from '@/lib/monitoring/status/types';
import { useInitialStatus, useLiveStore } from './live-provider';
import type { AlertCounts, LiveLink, LiveState } from './store';

export function useLive<T>(pick: (state: LiveState) => T): T {
  const store = useLiveStore();
  return useSyncExternalStore(
    store.subscribe,
    () => pick(store.state),
    // Events can arrive before this part of the page is hydrated.
    () => pick(store.first),
  );
}

/** Returns a cluster's live status, or the server-rendered one until the stream delivers. */
export function useLiveCluster(id: string): ClusterStatus | undefined {
  const first = useInitialStatus();
  const live = useLive(({ cluster }) => (cluster?.clusterId === id ? cluster : undefined));
  return live ?? (first?.clusterId === id ? first : undefined);
}

/** Returns a summary of each deployed cluster. */
export function useLiveSummaries(): StatusSummary[] {
  return useLive(({ summaries }) => summaries);
}

export function useLiveSummary(id: string): StatusSummary | undefined {
  return useLive(({ summaries }) => summaries.find(({ clusterId }) => clusterId === id));
}

export function useAlertCounts(): AlertCounts {
  return useLive(({ alerts }) => alerts);
}

export function useDiskFull(): boolean {
  return useLive((state) => state.diskFull ?? false);
}

export function useLiveLink(): LiveLink {
  return useLive(({ link }) => link);
}

/** Keeps a cluster's status current on a page whose address does not name it. */
export function useWatchedCluster(clusterId: string): void {
  const store = useLiveStore();
  useEffect(() => {
    store.set({ watched: clusterId });
    return () => store.set({ watched: undefined });
  }, [store, clusterId]);
}
