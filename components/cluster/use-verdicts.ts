'use client';

import { useEffect, useState } from 'react';
import { watchVerdict } from '@/components/health/verdict-store';
import type { HealthSummary } from '@/lib/health/types';

type Verdicts = Record<string, HealthSummary | undefined>;

/** Returns the verdicts by cluster id. It shares the badges' request. */
export function useVerdicts(clusters: { id: string }[]): Verdicts {
  const [verdicts, setVerdicts] = useState<Verdicts>({});
  useEffect(() => {
    const ends = clusters.map(({ id }) =>
      watchVerdict(id, (summary) => setVerdicts((all) => ({ ...all, [id]: summary }))),
    );
    return () => {
      for (const end of ends) end();
    };
  }, [clusters]);
  return verdicts;
}
