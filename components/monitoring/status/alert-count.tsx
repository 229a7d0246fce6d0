'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { useAlertCounts } from './use-live';

/** A count of open incidents, with the colour and icon of the worst: of one cluster, or of all. */
export function AlertCount({ clusterId, children }: { clusterId?: string; children: ReactNode }): ReactNode {
  const { worst = {} } = useAlertCounts();
  const found = clusterId ? [worst[clusterId]] : Object.values(worst);
  const tone = found.includes('critical') ? 'failed' : found.includes('warning') ? 'attention' : 'plain';
  return <Badge tone={tone}>{children}</Badge>;
}
