'use client';

import type { UseQueryOptions, UseQueryResult } from '@tanstack/react-query';
import { useRequest } from '@/components/form/use-request';
import type { HealthView } from '@/lib/health/types';

/** A cluster's health, shared by all readers on a page. None is kept for the next page, where it would be old. */
export function useHealthQuery(
  clusterId: string,
  options: Partial<UseQueryOptions<HealthView>>,
): UseQueryResult<HealthView> {
  return useRequest('getHealth', { clusterId }, { ...options, gcTime: 0 });
}
