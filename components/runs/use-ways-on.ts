'use client';

import { useEffect, useState } from 'react';
import { read } from '@/components/form/requests';
import type { RunView } from '@/lib/runs/view';
import type { WaysOn } from '@/lib/state/ways-on';
import { activeStatuses } from './words';

const AGAIN_MS = 5000;

/** Returns what an operator can do about a stopped run; undefined while that is unknown. Asks again while something is in the way. */
export function useWaysOn(
  { id, status, attempt }: RunView,
  mayOperate: boolean,
  resumes: number,
): WaysOn | undefined {
  const [ways, setWays] = useState<WaysOn>();
  const isWanted = mayOperate && status !== 'succeeded' && !activeStatuses.includes(status);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these events changes the answer
  useEffect(() => {
    if (!isWanted) return;
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async (): Promise<void> => {
      // Without an answer the page offers Resume, and its review decides.
      const answer = await read('getWaysOn', { runId: id }).catch(() => undefined);
      if (!isCurrent) return;
      setWays(answer);
      if (answer?.obstacle) timer = setTimeout(ask, AGAIN_MS);
    };
    void ask();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      setWays(undefined);
    };
  }, [id, isWanted, status, attempt, resumes]);
  return ways;
}
