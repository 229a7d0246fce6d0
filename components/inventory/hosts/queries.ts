import { read } from '@/components/form/requests';

export const hostsQuery = { queryKey: ['listHosts', {}], queryFn: () => read('listHosts', {}) };

/** Returns the time between two refreshes of the list, in ms. A long list costs the server more. */
export const hostsRenewMs = (count: number): number => 5000 * Math.max(1, count / 200);
