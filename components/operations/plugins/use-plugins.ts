import { useRequest } from '@/components/form/use-request';

export const usePlugins = (clusterId: string) => useRequest('getPlugins', { clusterId }, { retry: 0 });
