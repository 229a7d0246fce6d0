import { byNodeAddress } from '@/lib/core/names/host-label';
import type { Context } from './context';

/** Lets the output name the hosts that the token sees. If Deck does not tell, hosts go by their addresses. */
export async function learnHostNames({ api, out }: Context): Promise<void> {
  if (out.json || out.hosts) return;
  const page = await api.tryGet<{ items?: Parameters<typeof byNodeAddress>[0] }>('/hosts?limit=500');
  out.hosts = byNodeAddress(page?.items ?? []);
}
