'use client';

import { keepPreviousData } from '@tanstack/react-query';
import { useRequest } from '@/components/form/use-request';
import type { Outage } from '@/lib/monitoring/outages/types';
import { isUnavailable } from '@/lib/monitoring/overview/rows';
import type { NodeStatus } from '@/lib/monitoring/status/types';

/** Returns why nodes are down. It asks at once when one goes down, and then regularly. */
export function useOutages(clusterId: string, nodes: NodeStatus[]): Outage[] {
  const away = nodes.filter(isUnavailable).map(({ alias, since, health }) => [alias, since, health]);
  const input = away.length > 0 ? { clusterId } : undefined;
  const { data } = useRequest('listOutages', input, {
    queryKey: ['listOutages', input, away],
    refetchInterval: 15_000,
    placeholderData: keepPreviousData,
  });
  return (input && data?.outages) ?? [];
}
