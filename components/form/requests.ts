import { type UseQueryOptions, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { offline, type ShownError } from '@/components/ui/error-notice';
import { type FetchError, fetchJson } from '@/lib/core/http/fetch-json';
import type { InputOf, RequestName, ResultOf } from '@/lib/entry/api/requests';

/** Returns the address of a GET request or an upload, for a link or a stream. A list repeats its parameter. */
export function addressOf<N extends RequestName>(name: N, input: InputOf<N>): string {
  const pairs = Object.entries(input).flatMap(([key, value]) =>
    [value ?? []].flat().map((each) => [key, String(each)]),
  );
  return pairs.length > 0 ? `/api/${name}?${new URLSearchParams(pairs)}` : `/api/${name}`;
}

/** Fetches a GET request. Throws a `FetchError`. */
export const read = <N extends RequestName>(
  name: N,
  input: InputOf<N>,
  signal?: AbortSignal,
): Promise<ResultOf<N>> => fetchJson(addressOf(name, input), { signal });

/** Fetches a POST request that must not wait for other actions, or make them wait. Throws a `FetchError`. */
export const post = <N extends RequestName>(
  name: N,
  input: InputOf<N>,
  signal?: AbortSignal,
): Promise<ResultOf<N>> => fetchJson(`/api/${name}`, { body: input, signal });

/** Fetches a GET request, and caches its result under the key `[name, input]`. */
export function useRequest<N extends RequestName>(
  name: N,
  input: InputOf<N>,
  options?: Partial<UseQueryOptions<ResultOf<N>>>,
): UseQueryResult<ResultOf<N>> {
  return useQuery({ queryKey: [name, input], queryFn: () => read(name, input), ...options });
}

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
