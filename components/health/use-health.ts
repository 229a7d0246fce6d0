'use client';

import type { UseQueryResult } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { tabQueries } from '@/components/form/outdate';
import { useHealthQuery } from '@/components/monitoring/status/use-health-query';
import { useLiveSummary } from '@/components/monitoring/status/use-live';
import { liveState } from '@/lib/health/live-state';
import type { HealthView } from '@/lib/health/types';

/** Reads a cluster's health regularly, and whenever its nodes, alerts or runs change. */
export function useHealth(clusterId: string): UseQueryResult<HealthView> {
  const query = useHealthQuery(clusterId, {
    refetchInterval: ({ state }) => (state.data?.checking ? 2000 : 10_000),
  });
  const { data, refetch } = query;
  const hasData = data !== undefined;
  const state = liveState(useLiveSummary(clusterId));
  const askedFor = useRef(state);
  useEffect(() => {
    // Before the first response, `refetch` would only join the request that predates the change.
    if (!hasData || askedFor.current === state) return;
    askedFor.current = state;
    void refetch();
  }, [refetch, state, hasData]);
  useEffect(() => {
    // The badge in the header must not contradict the page.
    if (data)
      tabQueries.setQueriesData({ queryKey: ['listVerdicts', { clusterId: data.clusterId }] }, [data]);
  }, [data]);
  return query;
}
