import type { HostRow } from '@/lib/inventory/hosts/schemas';

/** Fetches JSON from Deck. Throws the server's error, or a generic message if it does not respond. */
export async function readJson<T>(address: string): Promise<T> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address}: ${response.status}`);
  return response.json() as Promise<T>;
}

export const hostsQuery = { queryKey: ['hosts'], queryFn: () => readJson<HostRow[]>('/api/hosts') };

/** Returns the time between two refreshes of the list, in ms. A long list costs the server more. */
export const hostsRenewMs = (count: number): number => 5000 * Math.max(1, count / 200);
