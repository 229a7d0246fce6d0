'use client';

import { usePathname } from 'next/navigation';
import { createContext, type ReactNode, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { connect } from './connect';
import { pollStatus } from './poll-status';
import { type LiveState, LiveStore } from './store';

const StoreContext = createContext<LiveStore | undefined>(undefined);
const FirstContext = createContext<ClusterStatus | undefined>(undefined);

function clusterOf(path: string): string | undefined {
  const id = /^\/clusters\/([^/]+)/.exec(path)?.[1];
  return id === 'new' || id === 'take-over' ? undefined : id;
}

interface LiveProviderProps {
  first: Pick<LiveState, 'summaries' | 'alerts'>;
  children: ReactNode;
}

/** Holds the tab's one event stream. Browsers allow few connections per address, so it polls instead while the page has its own stream. */
export function LiveProvider({ first, children }: LiveProviderProps) {
  const [store] = useState(() => new LiveStore(first));
  const clusterId = clusterOf(usePathname());
  const shared = useSyncExternalStore(
    store.subscribe,
    () => store.state.ownStreams === 0,
    () => true,
  );
  const watched = useSyncExternalStore(
    store.subscribe,
    () => store.state.watched,
    () => undefined,
  );
  useEffect(() => {
    // A component may have registered its own stream since this one rendered.
    if (shared !== (store.state.ownStreams === 0)) return;
    return shared
      ? connect(store, clusterId)
      : pollStatus(store, watched ?? clusterId, watched !== undefined);
  }, [store, clusterId, shared, watched]);
  return <StoreContext value={store}>{children}</StoreContext>;
}

interface InitialStatusProps {
  status: ClusterStatus | undefined;
  children: ReactNode;
}

/** Supplies the server-rendered status, so that the first paint has metrics. */
export function InitialStatus({ status, children }: InitialStatusProps) {
  return <FirstContext value={status}>{children}</FirstContext>;
}

export function useInitialStatus(): ClusterStatus | undefined {
  return useContext(FirstContext);
}

export function useLiveStore(): LiveStore {
  const store = useContext(StoreContext);
  if (!store) throw new Error('outside of LiveProvider');
  return store;
}
