'use client';

import { keepPreviousData, type UseQueryResult } from '@tanstack/react-query';
import { useRequest } from '@/components/form/use-request';
import { useLiveSummary } from '@/components/monitoring/status/use-live';
import type { ResultOf } from '@/lib/api/requests';
import { liveState } from '@/lib/health/live-state';

export type Which = { clusterId: string; requestId: string };

/** Reviews a request for its approver. That asks the hosts, so it is repeated only now and then, or when nodes change. */
export function useReviewNow(which: Which, isWanted: boolean): UseQueryResult<ResultOf<'getRequest'>> {
  const input = isWanted ? ({ ...which, fresh: 'true' } as const) : undefined;
  return useRequest('getRequest', input, {
    queryKey: ['getRequest', input, liveState(useLiveSummary(which.clusterId))],
    refetchInterval: 30_000,
    placeholderData: input && keepPreviousData,
    gcTime: 0,
    // The same answer may come after a freeze has ended.
    notifyOnChangeProps: 'all',
  });
}
