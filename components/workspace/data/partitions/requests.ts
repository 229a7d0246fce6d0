import { useQuery } from '@tanstack/react-query';
import { read } from '@/components/form/requests';
import { useRequest } from '@/components/form/use-request';

export const useTimeDatabases = (clusterId: string) => useRequest('listTimePartitions', { clusterId });

/** Nodes scan one database at a time, so further requests would only use up the browser's connections. */
let turn: Promise<unknown> = Promise.resolve();

export const useDatabaseAges = (clusterId: string, database: string, enabled: boolean) =>
  useQuery({
    queryKey: ['getDatabaseMonths', { clusterId, database }],
    enabled,
    queryFn: ({ signal }) => {
      const ages = turn.then(() => read('getDatabaseMonths', { clusterId, database }, signal));
      turn = ages.catch(() => undefined);
      return ages;
    },
  });
