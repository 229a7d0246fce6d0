import { cache } from 'react';
import { healthIfKnown } from '@/lib/health/health';
import type { Health } from '@/lib/health/types';

/** Returns the verdict and the next steps for the first HTML, read once per request. */
export const initialVerdict = cache(async (clusterId: string): Promise<Health | undefined> => {
  const health = await healthIfKnown(clusterId);
  if (!health) return undefined;
  const entries = health.entries.flatMap((each) =>
    each.nextStep ? { ...each, subjects: [], evidence: [] } : [],
  );
  return { ...health, entries, areas: [] };
});
