'use client';

import { useEffect } from 'react';
import { post } from '@/components/form/requests';
import { useLiveStore } from './live-provider';
import { useLive } from './use-live';

const debounceMs = 300;
/** The number of a cluster's nodes for which the stream sends every metric exactly. */
const sentInFull = 64;
const maxNamed = 200;

/** Reports the visible nodes, whose metrics are then sent first and exact. Not needed for clusters sent in full. */
export function useShownNodes(part: string, aliases: string[], all: number): void {
  const store = useLiveStore();
  const stream = useLive((state) => state.stream);
  const key = aliases.join('\n');
  useEffect(() => {
    if (all <= sentInFull || !stream || key === '') return;
    store.onScreen.set(part, key.split('\n'));
    const timer = setTimeout(() => {
      const named = [...new Set([...store.onScreen.values()].flat())].slice(0, maxNamed);
      // If the stream has just closed, the rows are reported again on the next one.
      post('setLiveView', { stream, aliases: named }).catch(() => undefined);
    }, debounceMs);
    return () => {
      clearTimeout(timer);
      store.onScreen.delete(part);
    };
  }, [part, key, all, stream, store]);
}
