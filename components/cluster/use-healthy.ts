'use client';

import { useEffect, useState } from 'react';
import { watchVerdict } from '@/components/health/verdict-store';

/** Returns, by cluster id, whether its verdict is "healthy". It shares the badges' request. */
export function useHealthy(clusters: { id: string }[]): Record<string, boolean> {
  const [healthy, setHealthy] = useState<Record<string, boolean>>({});
  useEffect(() => {
    const ends = clusters.map(({ id }) =>
      watchVerdict(id, (summary) => {
        const is = summary?.verdict === 'healthy';
        setHealthy((all) => (all[id] === is ? all : { ...all, [id]: is }));
      }),
    );
    return () => {
      for (const end of ends) end();
    };
  }, [clusters]);
  return healthy;
}
