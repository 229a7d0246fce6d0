'use client';

import { usePathname } from 'next/navigation';
import { createContext, type ReactNode, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import { useCurrentPage } from '@/components/form/outdate';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { connect } from './connect';
import { type LiveState, LiveStore } from './store';

const StoreContext = createContext<LiveStore | undefined>(undefined);
const FirstContext = createContext<ClusterStatus | undefined>(undefined);

interface LiveProviderProps {
  first: Pick<LiveState, 'summaries' | 'alerts'>;
  children: ReactNode;
}

/** Holds the tab's live stream, through which its page and queries learn of changes. */
export function LiveProvider({ first, children }: LiveProviderProps) {
  const [store] = useState(() => new LiveStore(first));
  const path = usePathname();
  const watched = useSyncExternalStore(
    store.subscribe,
    () => store.state.watched,
    () => undefined,
  );
  const clusterId = watched ?? /^\/clusters\/(?!new|take-over)([^/]+)/.exec(path)?.[1];
  useEffect(() => connect(store, clusterId), [store, clusterId]);
  useCurrentPage(path, watched);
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
