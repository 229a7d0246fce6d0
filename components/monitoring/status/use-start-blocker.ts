'use client';

import { useEffect, useState } from 'react';
import { read } from '@/components/form/requests';
import type { Finding } from '@/lib/core/findings/finding';

/** Returns why Start would be rejected: null if it would not, undefined while that is unknown. Refetches each time `wanted` becomes true. */
export function useStartBlocker(clusterId: string, wanted: boolean): Finding | null | undefined {
  const [blocker, setBlocker] = useState<Finding | null>();
  useEffect(() => {
    if (!wanted) return;
    let isCurrent = true;
    read('getStartBlocker', { clusterId })
      .then((found) => isCurrent && setBlocker(found))
      // It stays unknown. The server checks again when Start is pressed.
      .catch(() => {});
    return () => {
      isCurrent = false;
      setBlocker(undefined);
    };
  }, [clusterId, wanted]);
  return blocker;
}
