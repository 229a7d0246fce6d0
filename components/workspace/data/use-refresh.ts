import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect } from 'react';
import { useLive } from '@/components/monitoring/status/use-live';
import type { RequestName } from '@/lib/entry/api/requests';

const shown: RequestName[] = ['listTables', 'getTableFigures', 'listTimePartitions', 'getDatabaseMonths'];

/** Returns a function that reads the page's figures again. That also happens whenever a run of the cluster stops. */
export function useRefresh(clusterId: string): () => void {
  const client = useQueryClient();
  const refresh = useCallback(() => {
    for (const name of shown) void client.invalidateQueries({ queryKey: [name, { clusterId }] });
  }, [client, clusterId]);
  const stopped = useLive(({ run }) =>
    run?.clusterId === clusterId && !['queued', 'running', 'cancelling'].includes(run.status)
      ? `${run.runId} ${run.status}`
      : undefined,
  );
  useEffect(() => {
    if (stopped) refresh();
  }, [stopped, refresh]);
  return refresh;
}
