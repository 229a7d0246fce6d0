import { type UseQueryOptions, useQuery } from '@tanstack/react-query';
import { offline, type ShownError } from '@/components/ui/error-notice';

/** Fetches JSON from Deck. A thrown error carries the server's error for `shownError`. */
export async function readShown<T>(address: string, init?: RequestInit): Promise<T> {
  const response = await fetch(address, init);
  if (response.ok) return (await response.json()) as T;
  // A proxy's error page is not JSON; its status is all there is to report.
  const body = await response.json().catch(() => undefined);
  throw Object.assign(new Error(body?.error?.code ?? response.status), { shown: body?.error });
}

/** Fetches a URL and caches the response under `queryKey`. */
export function useRead<T>(queryKey: unknown[], address: string, options?: Partial<UseQueryOptions<T>>) {
  return useQuery<T>({ queryKey, queryFn: () => readShown<T>(address), ...options });
}

/** Returns the request that posts a body as JSON. */
export const asJson = (body: object): RequestInit => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
});

/** The "no response" error without its remedy. */
export const unanswered: ShownError = { code: offline.code, text: offline.text };

/** Returns the part of a thrown error that can be shown. */
export function shownError(error: unknown, otherwise = offline): ShownError {
  const shown =
    error instanceof Error && 'shown' in error ? (error.shown as ShownError | undefined) : undefined;
  return shown ?? otherwise;
}
