import { useRequest } from '@/components/form/requests';

export const usePlugins = (clusterId: string) =>
  useRequest(
    'getPlugins',
    { clusterId },
    {
      retry: 0,
      refetchOnWindowFocus: false,
    },
  );
