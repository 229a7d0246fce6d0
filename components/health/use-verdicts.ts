'use client';

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { read } from '@/components/form/requests';
import { useLiveSummaries } from '@/components/monitoring/status/use-live';
import { liveState } from '@/lib/health/live-state';
import type { HealthSummary } from '@/lib/health/types';

/** Returns the verdicts of all clusters, or of `only` one, by id. It is undefined until the first answer. */
export function useVerdicts(only?: string): Record<string, HealthSummary | undefined> | undefined {
  const live = useLiveSummaries().filter(({ clusterId }) => clusterId === (only ?? clusterId));
  const { data, isError } = useQuery({
    queryKey: ['listVerdicts', { clusterId: only }, live.map(liveState)],
    queryFn: () => read('listVerdicts', { only }, AbortSignal.timeout(30_000)),
    // The server leaves out those that it could not work out in time.
    refetchInterval: ({ state }) => (state.data && state.data.length < live.length ? 1500 : 10_000),
    placeholderData: keepPreviousData,
    gcTime: 0,
    retry: false,
  });
  // Without an answer, the last verdict is no longer known to be true.
  return isError ? {} : data && Object.fromEntries(data.map((each) => [each.clusterId, each]));
}
