'use client';

import { useCallback, useEffect, useRef, useState } from 'react';
import { read } from '@/components/form/requests';
import { useRunNudge } from '@/components/monitoring/status/use-live';
import type { Outage } from '@/lib/monitoring/outages/types';
import { isUnavailable } from '@/lib/monitoring/overview/rows';
import type { NodeStatus } from '@/lib/monitoring/status/types';

interface Problems {
  outages: Outage[];
}

const renewMs = 15_000;

/** Fetches outage causes when a node goes down, then periodically. */
export function useProblems(clusterId: string, nodes: NodeStatus[]): Problems {
  const [known, setKnown] = useState<Problems>({ outages: [] });
  const away = nodes.filter(isUnavailable).map(({ alias, since, health }) => `${alias} ${since} ${health}`);
  const key = away.join();
  const any = away.length > 0;
  const asked = useRef(0);
  const ask = useCallback(async () => {
    const turn = ++asked.current;
    const told = await read('listOutages', { clusterId }).catch(() => undefined);
    // A slow response can arrive after a newer one.
    if (told && turn === asked.current) setKnown(told);
  }, [clusterId]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of what is wrong is the reason to ask
  useEffect(() => {
    if (!any) return;
    void ask();
    const timer = setInterval(ask, renewMs);
    return () => clearInterval(timer);
  }, [ask, any, key]);
  useRunNudge(clusterId, () => void (any && ask()));
  return any ? known : { outages: [] };
}
