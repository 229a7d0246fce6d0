import { type UseQueryOptions, useQuery } from '@tanstack/react-query';
import { offline, type ShownError } from '@/components/ui/error-notice';
import { type FetchError, fetchJson } from '@/lib/core/http/fetch-json';

/** Fetches a URL and caches the response under `queryKey`. */
export function useRead<T>(queryKey: unknown[], address: string, options?: Partial<UseQueryOptions<T>>) {
  return useQuery<T>({ queryKey, queryFn: () => fetchJson<T>(address), ...options });
}

/** The "no response" error without its remedy. */
export const unanswered: ShownError = { code: offline.code, text: offline.text };

/** Returns the part of a thrown error that can be shown. */
export function shownError(error: unknown, otherwise = offline): ShownError {
  return (error as FetchError | null | undefined)?.shown ?? otherwise;
}
