// In the browser: why Deck does not serve requests, if it has said so. Its database may be down, it is a standby, or
// it was updated.
import type { FetchError } from '@/lib/core/http/fetch-json';
import type { Remedy, Text } from '@/lib/core/text';

export interface Unavailable {
  code: string;
  text: Text;
  remedy?: Remedy;
}

let reason: Unavailable | undefined;
const listeners = new Set<() => void>();

export const unavailableReason = (): Unavailable | undefined => reason;

export function onUnavailable(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Takes the reason from such an error. Any other response, or none, clears it. */
export function noteAvailability(error?: FetchError): void {
  const next = error?.status === 503 || error?.shown?.code === 'DECK-UPDATED' ? error.shown : undefined;
  if (next?.code === reason?.code) return;
  reason = next;
  for (const listener of listeners) listener();
}
