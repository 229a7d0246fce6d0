'use client';

import { useCallback, useSyncExternalStore } from 'react';
import { setTabValue, tabValue, watchTabValues } from '@/lib/core/browser/tab-storage';

/**
 * Returns the value that this browser tab stores under a key, and its setter. The value survives navigation and
 * reloads until the user signs out, and is shared by all components that use the key.
 */
export function useTabState<T extends object>(key: string, empty: T) {
  const value = useSyncExternalStore(
    watchTabValues,
    () => tabValue(key, empty),
    () => empty,
  );
  const update = useCallback(
    (change: (value: T) => T) => {
      const before = tabValue(key, empty);
      const after = change(before);
      if (after !== before) setTabValue(key, after, empty);
    },
    [key, empty],
  );
  return { value, update };
}
