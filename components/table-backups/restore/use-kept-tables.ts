'use client';

import { useEffect, useRef, useState } from 'react';
import { read } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import { useRunNudge } from '@/components/monitoring/status/use-live';
import type { KeptTables } from '@/lib/workspace/data/types';

/** Reads the list, and again when a run of the cluster changes. Each read queries every data node, so only one runs at a time. */
export function useKeptTables(clusterId: string): KeptTables | undefined {
  const [kept, setKept] = useState<KeptTables>();
  const reading = useRef({ isBusy: false, isDue: false });
  const refresh = async () => {
    const state = reading.current;
    state.isDue = true;
    if (state.isBusy) return;
    state.isBusy = true;
    while (state.isDue) {
      state.isDue = false;
      await read('getKeptTables', { clusterId }).then(setKept, (error: unknown) =>
        setKept({ tables: [], problem: shownError(error).text }),
      );
    }
    state.isBusy = false;
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new cluster counts, not a new function
  useEffect(() => void refresh(), [clusterId]);
  useRunNudge(clusterId, refresh);
  return kept;
}
