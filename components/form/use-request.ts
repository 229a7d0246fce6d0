import { type UseQueryOptions, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { offline, type ShownError } from '@/components/ui/error-notice';
import type { FetchError } from '@/lib/core/http/fetch-json';
import type { InputOf, RequestName, ResultOf } from '@/lib/entry/api/requests';
import { read } from './requests';

/** Fetches a GET request, and caches its result under the key `[name, input]`. */
export function useRequest<N extends RequestName>(
  name: N,
  input: InputOf<N>,
  options?: Partial<UseQueryOptions<ResultOf<N>>>,
): UseQueryResult<ResultOf<N>> {
  return useQuery({ queryKey: [name, input], queryFn: () => read(name, input), ...options });
}

/** The "no response" error without its remedy. */
export const unanswered: ShownError = { code: offline.code, text: offline.text };

/** Returns the part of a thrown error that can be shown. */
export function shownError(error: unknown, otherwise = offline): ShownError {
  return (error as FetchError | null | undefined)?.shown ?? otherwise;
}
